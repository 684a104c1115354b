package app

import (
	"context"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// tellParent tells the case that waits for one which has ended without its workflow, as the workflow would have done.
func (m repairer) tellParent(ctx context.Context, c record.Case, o procedure.Outcome) error {
	if c.Parent == "" {
		return nil
	}
	return m.tell(ctx, []string{c.Parent}, procedure.FamilySignal, procedure.FamilyNews{Case: c.Number, Outcome: o})
}

// tellChildren ends those that end with it.
func (m repairer) tellChildren(ctx context.Context, number string, o procedure.Outcome) error {
	ending, err := m.store.ChildrenEndingWith(ctx, number)
	if err != nil {
		return err
	}
	return m.tell(ctx, ending, procedure.FamilySignal, procedure.FamilyNews{Case: number, Outcome: o})
}
