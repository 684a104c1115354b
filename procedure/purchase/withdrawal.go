package purchase

import (
	"context"
	"slices"
	"time"

	"gongzhi/procedure"
)

// refuseWithdrawal keeps the buyer from ending a purchase while its task to return the deposits is open, which would close that task.
func refuseWithdrawal(_ context.Context, _ string, _ time.Time, d procedure.Snapshot) (*procedure.Error, error) {
	if !slices.Contains(d.Open, Losers.Name) {
		return nil, nil
	}
	remedy := "请先办理「退还保证金」。"
	if slices.Contains(d.Open, Again.Name) {
		remedy += "也可以在「重新采购」里选「不再采购」，保证金退完以后办件结束。"
	}
	return procedure.Conflictf("purchase.unrefunded", "保证金还没有退完，不能撤销。%s", remedy), nil
}
