package cases

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
)

// describeHalt returns the status sentence of an open case that a technical failure has stopped, and otherwise the zero
// value. Pages show it in place of the usual sentence, which would blame the holders of the open tasks.
func (s *Service) describeHalt(ctx context.Context, c record.Case) (wording.Sentence, error) {
	if !c.State.Open() {
		return wording.Sentence{}, nil
	}

	since, err := s.Reader.HaltedSince(ctx, c.Number)
	if err != nil || since == nil {
		return wording.Sentence{}, err
	}
	what := "系统故障，暂无法办理"
	rest := "，非办理人原因所致。故障已于" + calendar.DateOf(*since).Seen(s.Clock.Now()) +
		"列入运行监控，修复后继续办理；如需紧急办理，请联系运行监控人员。"

	return wording.Sentence{
		Text:  what + rest,
		Parts: []wording.Phrase{{Text: what, Strong: true}, {Text: rest}},
		Tone:  wording.ToneRed,
	}, nil
}
