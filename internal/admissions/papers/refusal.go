package papers

import (
	_ "embed"
	"strconv"

	"gongzhi/internal/document"
)

//go:embed refusal.txt
var refusalText string

// Refusal holds the placeholders of the notice that the admission office does not accept an application (不予受理通知).
type Refusal struct {
	Letter
	Reasons   string `doc:"理由,required" help:"形式审查时填写的意见"`
	EarlyWork string `doc:"先行工作" help:"紧急事项先行工作及其经费的处理方式；通常为空"`
}

func (s Source) defineRefusal() document.Kind {
	return define(s, document.Spec[Refusal]{
		Key:         "admission.refusal",
		Title:       "不予受理通知",
		RedHeadText: refusalText,
		Sample:      sampleFile().refusal(),
	}, listRefusals)
}

// listRefusals returns the notice if there is one. No case waits for it.
func listRefusals(f caseFile) []document.Document[Refusal] {
	if f.Refusal == nil {
		return nil
	}
	return []document.Document[Refusal]{{
		ID:   strconv.FormatInt(f.Refusal.Seq, 10),
		At:   f.Refusal.At,
		Data: provide(f.refusal()),
	}}
}

func (f caseFile) refusal() Refusal {
	act := *f.Refusal
	return Refusal{Letter: f.letter(act, ""), Reasons: asSentence(act.Opinion), EarlyWork: f.describeEarlyWork(act.At)}
}
