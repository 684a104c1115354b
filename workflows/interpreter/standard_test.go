package interpreter_test

import (
	"encoding/json"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	wt "gongzhi/workflows/workflowtest"
)

// allowanceOf returns a definition that enters a fixed amount in a register, pays it, and quotes it in its result.
func allowanceOf(fen int64) *flow.Definition {
	amount := flow.Field{
		Name:     "amount",
		Title:    "津贴",
		Type:     procedure.FieldMoney,
		Computed: &flow.Computed{Op: flow.OpBands, Bands: []flow.Band{{Value: fen}}},
	}
	pay := flow.Stage{
		Title:   "发放",
		Does:    "发放津贴",
		Who:     flow.Who{Role: procedure.StreetOffice, At: "initiator"},
		Basis:   ownBasis,
		Within:  []flow.Period{{N: 5, Unit: calendar.Workday}},
		Answers: []flow.Answer{{Answer: procedure.Paid, Label: "已发放", Pays: true}},
	}
	return &flow.Definition{
		Format: 7,
		Name:   "津贴",
		Title:  "津贴",
		Starts: []procedure.Role{procedure.StreetOffice},
		Form:   []flow.Field{{Name: "elder", Title: "姓名", Type: procedure.FieldText}, amount},
		Order: []flow.Line{
			{Name: "listed", Enter: &flow.Entry{Register: "津贴对象", Fields: []string{"elder", "amount"}}},
			{Name: "pay", Ask: &pay},
			{Name: "done", End: &flow.End{State: procedure.Completed, Text: "已发放 {amount}"}},
		},
	}
}

// standardScript raises an allowance while its payment is open. The first command has not seen the whole record.
func standardScript() wt.Script {
	office, next := wt.Street("XW-01"), allowanceOf(150_00)
	form, err := json.Marshal(map[string]json.RawMessage{
		"facts": flowFacts(next, "XW-01", flow.Values{{Name: "amount", Is: "15000", Text: "150.00 元"}}),
	})
	if err != nil {
		panic(err)
	}

	standard := procedure.Standard{
		From:     calendar.Date{Year: 2026, Month: 9, Day: 1},
		Approver: wt.Meeting,
		Changes:  []procedure.AmountChange{{Field: "amount", Title: "津贴", Was: 100_00, Is: 150_00}},
	}

	raises := func(moment string, base int64) wt.Scene {
		return wt.Does(moment, "", procedure.Command{
			Action: procedure.ActMigrate,
			Actor:  wt.Person("管理员", "XW", procedure.Admin),
			Migrating: &procedure.Migrating{
				From:       1,
				To:         2,
				Definition: flow.Digest(next.Text()),
				Text:       next.Text(),
				Form:       form,
				Base:       base,
				Standard:   &standard,
				Entries:    []procedure.Registered{next.Row(*next.Order[0].Enter)},
				Letter:     &procedure.IssuedLetter{Line: "@standard", Title: "津贴标准调整告知书", Text: standard.Describe()},
			},
		})
	}

	stale := raises("2026-09-07 10:00", 1)
	stale.Refused = "migrate.stale"
	return wt.Script{
		Name:   "flow-new-standard",
		Start:  "2026-09-07 09:00",
		State:  procedure.Completed,
		Filing: flowFiling(allowanceOf(100_00), office, flow.Values{{Name: "amount", Is: "10000", Text: "100.00 元"}}),
		Scenes: []wt.Scene{
			stale,
			raises("2026-09-07 11:00", 0),
			wt.Says("2026-09-08 10:00", "pay", procedure.Paid, office),
		},
	}
}
