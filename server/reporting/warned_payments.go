package reporting

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/internal/spreadsheet"
)

// listWarnedPayments returns the "warned payments" of a performance report: payments that went ahead despite a warning,
// and advances whose case ended without an approval.
func (s *Service) listWarnedPayments(
	ctx context.Context, scope record.Scope, f record.SpellFilter,
) ([]record.WarnedPayment, error) {
	period := record.AlterationFilter{From: f.From, To: f.To}
	list, err := s.Reader.WarnedPayments(ctx, scope, record.CaseFilter{Kind: f.Kind, Area: f.Unit, Altered: period})
	units := access.From(ctx).Units()
	return slices.DeleteFunc(list, func(p record.WarnedPayment) bool {
		return p.Case == "" && !showsContractsOf(p.Unit, units, scope, f)
	}), err
}

// showsContractsOf reports whether a report includes those contracts of a unit that belong to no case. For that, its
// reader must be allowed to see everything in the unit.
func showsContractsOf(unit string, units map[string]record.Unit, scope record.Scope, f record.SpellFilter) bool {
	path := units[unit].Path
	seesUnit := slices.ContainsFunc(scope, func(g record.Grant) bool {
		return len(g.Kinds) == 0 && (g.Everything || access.IsBelowAny(path, g.Paths))
	})
	chosen, isKnown := units[f.Unit]
	isChosen := f.Unit == "" || (isKnown && access.IsBelowAny(path, []string{chosen.Path}))
	return seesUnit && isChosen && f.Kind == ""
}

func warnedPaymentsSheet(list []record.WarnedPayment) spreadsheet.Worksheet {
	sheet := spreadsheet.Worksheet{
		Name:  "有疑点的付款",
		Texts: []float64{12, 18, 36, 20, 80},
		Heads: []any{"登记日期", "办件编号", "办件或者合同", "付款人", "疑点"},
	}
	for _, p := range list {
		sheet.Rows = append(sheet.Rows, []any{calendar.DateOf(p.At).String(), p.Case, p.Title, p.Payer, p.Reason})
	}
	return sheet
}
