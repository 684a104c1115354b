package api

import (
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

// asksForStandard stores an order that the clerk has to confirm, with an arrear that he has to pay.
func asksForStandard(w *servertest.World) {
	const number = "XW-SQ-2026-001"
	clerk := servertest.Actor("clerk")
	post := procedure.Holder{Unit: clerk.Unit, Role: clerk.Role}

	arrear := procedure.Arrear{
		AmountChange: procedure.AmountChange{Field: "amount", Was: 1, Is: 2},
		Payment:      9,
		Day:          calendar.Date{Year: 2026, Month: 9, Day: 1},
		Payer:        post,
	}

	order := record.Migration{
		ID:        "m",
		Kind:      "xw-simple",
		State:     record.MigrationRunning,
		From:      arrear.Day,
		Cases:     []record.MigrationCase{{Case: number}},
		Approvals: []record.StandardApproval{{Post: post, Cases: map[string]string{number: "调整"}}},
		Arrears:   []record.OpenArrear{{Arrear: arrear, Case: number}},
	}
	require.NoError(w.T, w.SaveMigration(w.T.Context(), order, record.AuditEntry{}))
}
