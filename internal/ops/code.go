package ops

import (
	"context"
	"fmt"
	"time"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// Failing detects cases whose workflow code fails. Cases with the same cause form one
// finding.
type Failing struct {
	Inspector interface {
		Problems(ctx context.Context) ([]record.Problem, error)
	}
	Titles Titles
}

// Kind implements Detector.
func (Failing) Kind() Kind { return Code }

var causes = map[string]string{
	"NonDeterministicError":          "新版程序与办件的历史不一致",
	"WorkflowWorkerUnhandledFailure": "程序出错（异常）",
	"GrpcMessageTooLarge":            "一步的数据过大",
}

// Detect implements Detector.
func (d Failing) Detect(ctx context.Context, _ time.Time) ([]Finding, error) {
	problems, err := d.Inspector.Problems(ctx)
	if err != nil {
		return nil, err
	}
	byCause := map[string][]string{}
	for _, p := range problems {
		byCause[p.Cause] = append(byCause[p.Cause], p.Case)
	}
	var found []Finding
	for _, cause := range sorted(byCause) {
		cases, err := affected(ctx, d.Titles, byCause[cause])
		if err != nil {
			return nil, err
		}
		what, known := causes[cause]
		if !known {
			what = "程序出错（" + cause + "）"
		}
		found = append(found, Finding{Cause: cause, Court: technicians, Cases: cases, Facts: map[string]string{"cause": cause},
			Sentence: words(fmt.Sprintf("%s，已停住，%d 件同因。", what, len(cases)), procedure.ToneRed)})
	}
	return found, nil
}
