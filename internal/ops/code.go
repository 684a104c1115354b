package ops

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
)

// Failing detects cases whose workflow code fails. Cases with the same error form one finding.
type Failing struct {
	Inspector interface {
		Problems(ctx context.Context) ([]record.Problem, error)
		Inside(ctx context.Context, number string) (in record.Inside, ok bool, err error)
	}
	Titles Titles
}

// Kind returns Code.
func (Failing) Kind() Kind { return Code }

var causeTitles = map[string]string{
	"NonDeterministicError":          "新版程序与办件的执行历史不兼容",
	"WorkflowWorkerUnhandledFailure": "程序出错",
	"GrpcMessageTooLarge":            "单个步骤的数据量过大",
}

// maxDescribed bounds for how many failing cases a sweep reads the error text, which costs two calls to the engine
// each. Further cases are grouped by the engine's name for the cause alone.
const maxDescribed = 200

// Detect returns one finding per error of failing workflows, with the cases that it stops. It reads at most
// maxDescribed error texts.
func (d Failing) Detect(ctx context.Context, _ time.Time) ([]Finding, error) {
	problems, err := d.Inspector.Problems(ctx)
	if err != nil {
		return nil, err
	}

	slices.SortFunc(problems, func(a, b record.Problem) int { return strings.Compare(a.Case, b.Case) })
	numbers, facts := map[string][]string{}, map[string]map[string]string{}
	for n, p := range problems {
		var in record.Inside
		if n < maxDescribed {
			if in, _, err = d.Inspector.Inside(ctx, p.Case); err != nil {
				return nil, err
			}
		}
		cause, known := p.Cause, map[string]string{"cause": p.Cause}
		if in.Failing != "" {
			cause += ": " + Fingerprint(strings.ReplaceAll(in.Failing, p.Case, ""))
			known["error"] = in.Failing
		}
		numbers[cause] = append(numbers[cause], p.Case)
		if facts[cause] == nil {
			facts[cause] = known
		}
	}

	var found []Finding
	for _, cause := range sortedKeys(numbers) {
		cases, err := loadAffected(ctx, d.Titles, numbers[cause])
		if err != nil {
			return nil, err
		}
		name := facts[cause]["cause"]
		what := cmp.Or(causeTitles[name], "程序出错（"+name+"）")
		found = append(found, Finding{
			Cause:       cause,
			Responsible: technicians,
			Cases:       cases,
			Facts:       facts[cause],
			Sentence:    plainSentence(what+"，"+describeHalted(len(cases))+"。", wording.ToneRed),
		})
	}

	return found, nil
}

// describeHalted returns the phrase that n cases have stopped.
func describeHalted(n int) string {
	if n == 1 {
		return "办件无法继续办理"
	}
	return fmt.Sprintf("%d 件办件无法继续办理", n)
}
