package querystore

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/visibility"
)

// Linked cases (关联办件): a case keeps the numbers of those it has opened, and each of them that of its parent.

// Family returns those of a case's parent, children, siblings and reapplications that the scope sees, or
// nil if it has no links.
func (r *Reader) Family(ctx context.Context, s record.Scope, number string) (*record.Family, error) {
	of, err := r.core.ReadCaseDoc(ctx, number)
	if err != nil {
		return nil, err
	}

	var later []projection.ChildCase
	if !of.State.Open() {
		if later, err = r.readReapplications(ctx, number); err != nil {
			return nil, err
		}
	}

	if of.Parent == "" && len(of.Children)+len(later) == 0 {
		return nil, nil
	}

	var above projection.CaseDoc
	if of.Parent != "" {
		if above, err = r.core.ReadCaseDoc(ctx, of.Parent); err != nil {
			return nil, err
		}
	}

	numbers := []string{of.Parent}
	for _, o := range slices.Concat(of.Children, above.Children, later) {
		numbers = append(numbers, o.Number)
	}
	var rows []projection.CaseRow
	mine := visibility.To(s, projection.CasesTable, "number")
	err = r.db.Read(ctx).Where(mine.SQL(), mine.Args()...).Where("number IN ?", numbers).Find(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the linked cases: %w", err)
	}

	cases, err := r.decodeCases(ctx, rows)
	if err != nil {
		return nil, err
	}

	seen := func(list []projection.ChildCase) []record.Case { // in the order in which they were opened
		found := []record.Case{}
		for _, o := range list {
			i := slices.IndexFunc(cases, func(c record.Case) bool { return c.Number == o.Number && o.Number != number })
			if i >= 0 {
				found = append(found, cases[i])
			}
		}
		return found
	}

	f := &record.Family{Children: seen(of.Children), Siblings: seen(above.Children), Later: seen(later)}
	if parent := seen([]projection.ChildCase{{Number: of.Parent}}); len(parent) > 0 {
		f.Parent = &parent[0]
	}
	return f, nil
}

// readReapplications returns the filings that reapply for the closed case number (再次申请, 重办), also withdrawn
// and refused ones.
func (r *Reader) readReapplications(ctx context.Context, number string) ([]projection.ChildCase, error) {
	numbers, err := db.Column[string](
		r.db.Read(ctx).Table("filings").Where("reapplies = ?", number).Order("case_number"),
		"case_number",
		"the later cases",
	)
	return db.Map(numbers, func(n string) projection.ChildCase { return projection.ChildCase{Number: n} }), err
}
