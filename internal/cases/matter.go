package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/cases/dayplan"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// describeMatter returns the summary at the top of a case's page (its "matter"), as the procedure words it. form is
// without the fields that the session may not read.
func (s *Service) describeMatter(ctx context.Context, loaded Loaded, form json.RawMessage) (procedure.Matter, error) {
	intake := s.Intakes[loaded.Case.Kind]
	if loaded.Proc.Definition != "" {
		var err error
		if intake, err = s.IntakeOf(ctx, loaded.Proc); err != nil {
			return procedure.Matter{}, err
		}
	}

	if intake.Matter == nil {
		return procedure.NewMatter(procedure.MatterFact{Text: loaded.Proc.Summary}), nil
	}
	source, err := loaded.Proc.ReadMatterSource(form, loaded.listedUnitName)
	if err != nil {
		return procedure.Matter{}, fmt.Errorf("the application of %s: %w", loaded.Case.Number, err)
	}

	source.Case = loaded.Case.Number
	source.Applicant = loaded.Case.UnitName
	source.FiledBy = loaded.Case.Filer()
	source.Entered = slicex.Map(loaded.Stages, func(stage record.Stage) string { return stage.Stage })
	source.LeftOn = dayplan.LastEndDays(loaded.Stages, loaded.Tasks)
	if closed := loaded.Case.ClosedAt; closed != nil {
		source.ClosedOn = calendar.DateOf(*closed)
	}

	matter, err := intake.Matter(ctx, source)
	if err != nil {
		return matter, err
	}

	first, err := s.loadAdditions(ctx, loaded)
	if loadFacts := s.ExtensionOf(loaded.Proc).MatterFacts; err == nil && loadFacts != nil {
		var own []procedure.MatterFact
		own, err = loadFacts(ctx, loaded.Case)
		first = append(first, own...)
	}

	matter.Facts = slices.Insert(matter.Facts, 0, first...)
	matter.Facts = matter.Facts[:min(len(matter.Facts), procedure.MaxMatterFacts)]
	return matter, err
}

// unitName returns the name of a unit, in a closed case the one that it had then. An unknown code is returned as it is.
func (loaded Loaded) unitName(code string) string {
	unit := loaded.Who.Units()[code]
	if loaded.Case.ClosedAt != nil {
		return cmp.Or(unit.NameAt(*loaded.Case.ClosedAt), code)
	}
	return cmp.Or(unit.Name, code)
}

// listedUnitName is unitName with the qualifier of a namesake at the end, where it cannot seem to cover the
// next names of a list.
func (loaded Loaded) listedUnitName(code string) string {
	name, own := loaded.unitName(code), loaded.Who.Units()[code].OwnName
	qualifier, isQualified := strings.CutSuffix(name, own)
	if own == "" || qualifier == "" || !isQualified {
		return name
	}
	return own + "（" + qualifier + "）"
}
