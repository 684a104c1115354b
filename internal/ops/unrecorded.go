package ops

import (
	"context"
	"fmt"

	"gongzhi/internal/procedure/wording"
)

// findUnrecorded returns a finding for each case whose workflow ended before any of its events was stored. It checks
// at most maxDiffering cases. Their applications are kept and resent, but Temporal refuses each time, because the
// workflow id was already used.
func (d Differing) findUnrecorded(ctx context.Context) ([]Finding, error) {
	if d.Unconfirmed == nil {
		return nil, nil
	}

	list, err := d.Unconfirmed(ctx)
	if err != nil {
		return nil, err
	}

	var found []Finding
	for _, o := range list[:min(len(list), maxDiffering)] {
		in, known, err := d.Inspector.Inside(ctx, o.Case)
		if err != nil {
			return nil, err
		}
		if !known || in.Running() {
			continue
		}

		state, err := d.Record.CaseState(ctx, o.Case)
		if err != nil {
			return nil, err
		}
		if state != "" {
			continue
		}

		does := "已" + endingTexts[in.Status] + "结束"
		found = append(found, Finding{
			Cause:       o.Case,
			Since:       d.Case(o.Since),
			Responsible: technicians,
			Facts:       map[string]string{FactCase: o.Case, "record": "无此办件", "engine": does},
			Sentence: plainSentence(
				fmt.Sprintf("办件 %s：申请已接收，引擎显示%s，但无相应记录。请排除故障后执行「校正」，按原申请重新发起。",
					o.Case, does),
				wording.ToneRed,
			),
		})
	}

	return found, nil
}
