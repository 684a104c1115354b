package revision

import (
	"context"
	"fmt"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// describeMatter says why the list is revised, and which items are added, changed and removed.
func (i intake) describeMatter(ctx context.Context, in procedure.MatterSource) (procedure.Matter, error) {
	kase, err := i.Filed(ctx, in.Case)
	if err != nil || kase == nil {
		return procedure.NewMatter(in.Field("", "why")), err
	}
	f, err := Parse(kase.Form)
	if err != nil {
		return procedure.Matter{}, err
	}
	return procedure.NewMatter(in.Field("", "why"),
		f.nameItems("增加", "add"), f.nameItems("修改", "change"), f.nameItems("删除", "remove"), in.Filer("提出单位"),
	), nil
}

// nameItems returns the first items that undergo the operation op as a fact, with their number if there are more.
func (f Form) nameItems(title, op string) procedure.MatterFact {
	const named = 3
	names := slicex.FilterMap(f.Changes, func(c procedure.ListChange) (string, bool) {
		return c.Item.Title, c.Op == op
	})
	fact := procedure.MatterFact{Title: title, Text: strings.Join(names[:min(named, len(names))], "、")}
	if len(names) > named {
		fact.Text += fmt.Sprintf("等 %d 项", len(names))
	}
	return fact
}
