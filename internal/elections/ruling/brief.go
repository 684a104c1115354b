package ruling

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/rules"
)

// All stages of a ruling decide the same points, so their tasks show the same fields.
var (
	annulmentFields = []string{"points", "scope", "offices", "winners", "ground", "from", "reason"}
	complaintFields = slices.Concat(annulmentFields, []string{"by", "received", "accused", "ballot", "appeals"})
)

// brief returns the summary that the deciding official sees with a task: the result of the disputed election as
// the rulings have left it, which is public.
func (i intake) brief(ctx context.Context, in hook.Briefing) (b hook.Brief, err error) {
	f, err := Parse(in.Form)
	if err != nil || f.Election == "" || in.Stage == "" {
		return b, err
	}

	s, err := procedure.ReadState(ctx, i, f.Election, elections.Fold)
	if err != nil {
		return b, err
	}
	rulings, err := election.RulingsOn(ctx, i, f.Election)
	if err != nil {
		return b, err
	}

	var held struct{ Mode rules.ElectionMode }
	_ = json.Unmarshal(s.Last.Form, &held) // without a mode, the turnout is counted in people
	b = s.Brief(held.Mode, rulings)
	if slices.ContainsFunc(rulings, elections.Ruling.ChangesResult) {
		b.Headline = "变更后的结果：" + b.Headline
	} else if b.Headline != "" {
		b.Headline = "公布的结果：" + b.Headline
	}

	b.AddLink("打开 "+f.Election, "/cases/%s", f.Election)
	return b, nil
}
