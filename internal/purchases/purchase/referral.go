package purchase

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// Purchases below the legal procurement limit have a simpler procedure (package small). This file finds the buyer's
// other purchases, and points the user to the procedure that fits the year's total.

// ListEarlier returns the other purchases of the filer's unit and of the units merged into it, from cases and the
// contract ledger. It calls purchases.ClaimBuyer, which orders concurrent filings.
func ListEarlier(ctx context.Context, r purchases.Reads, who procedure.Filer) ([]rules.Bought, error) {
	return intake{r}.listEarlier(ctx, who)
}

// Refer returns a referral to another procedure's form, prefilled with values. It deletes the zero
// values from that map.
func Refer(kind procedure.Kind, label string, values map[string]any) *procedure.Alternative {
	maps.DeleteFunc(values, func(_ string, v any) bool { return reflect.ValueOf(v).IsZero() })
	return &procedure.Alternative{Kind: kind, Label: label, Form: values}
}

// referToSmall returns a warning that recommends a small purchase if the item's yearly total is below the
// purchase limit, or nil.
func referToSmall(f Form, c Context) []procedure.Finding {
	ch := checker{Context: c, form: f}
	ch.form.Item = cmp.Or(strings.TrimSpace(f.Item), "未填") // the sum alone is enough for the advice
	ch.form.Channel = rules.BelowLimit
	choice, err := ch.allowedChannels()
	if err != nil || f.Origin != nil || !slices.Contains(choice.Open, rules.BelowLimit) {
		return nil
	}

	return []procedure.Finding{{
		Level: procedure.Warn,
		Code:  "purchase.small",
		Field: "budget",
		Message: fmt.Sprintf("%s 元低于采购限额 %s，请改办「小额采购」：由街道自行审批，不经区财政局、法律顾问和采购审查小组。也可继续按本事项办理，但各环节均不得省略",
			rules.Yuan(f.Budget), c.Pack.Figures[rules.PurchaseLimit].Text()),
		Instead: Refer(purchases.Small, "改办小额采购", map[string]any{
			"title":       f.Title,
			"item":        f.Item,
			"need":        f.Need,
			"communities": f.Communities,
			"from":        f.From,
			"until":       f.Until,
			"amount":      f.Budget,
			"budget_line": f.BudgetLine,
		}),
	}}
}
