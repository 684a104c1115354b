package store_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// testInterventions: a termination or the withdrawal of a complaint is audited once.
// The auditor is told only as long as its district has no supervisor.
func testInterventions(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveTree(t, bundle)
	appoint := func(user, unit string, role procedure.Role) {
		storetest.SaveUsers(t, bundle, user)
		require.NoError(t, bundle.SavePost(t.Context(), record.Post{
			ID:   user,
			User: user,
			Unit: unit,
			Role: role,
			From: "2020-01-01",
		}))
	}
	terminate := func(number, secondPerson string) {
		s := storetest.NewScript(number)
		command := newAnswer("end-"+number, number, storetest.Officer, "重复")
		command.Action, command.SecondPerson = procedure.ActTerminate, secondPerson
		storetest.Submit(t, bundle, command)
		s.Add(procedure.CaseClosed, storetest.Officer, command.ID, procedure.Closed{
			Outcome: procedure.Outcome{State: procedure.Terminated},
		})
		storetest.AppendAll(t, bundle, s)
		storetest.AppendAll(t, bundle, s)
	}
	appoint("auditor", "XW-GV", procedure.Auditor)
	appoint("elsewhere", "LH-CZ", procedure.Supervision)
	terminate("A", "")
	appoint("supervisor", "XW-GV", procedure.Supervision)
	terminate("B", "示例-督")
	for number, accused := range map[string]string{"D": "0101", "E": ""} {
		filing := procedure.Filing{
			Case:      number,
			Kind:      storetest.Kind,
			Version:   1,
			District:  "XW",
			Initiator: storetest.Officer,
			KeptFrom:  accused,
		}
		s := &storetest.Script{Number: number, Next: storetest.Now}
		s.Add(procedure.CaseStarted, storetest.Officer, "", procedure.Started{Filing: filing})
		command := newAnswer("end-"+number, number, storetest.Officer, "登记错了")
		command.Action = procedure.ActWithdraw
		storetest.Submit(t, bundle, command)
		s.Add(procedure.CaseClosed, storetest.Officer, command.ID, procedure.Closed{
			Outcome: procedure.Outcome{State: procedure.Withdrawn},
		})
		storetest.AppendAll(t, bundle, s)
	}
	abandoned := storetest.NewScript("C")
	abandoned.Add(procedure.CaseClosed, storetest.Officer, "", procedure.Closed{
		Outcome: procedure.Outcome{State: procedure.Terminated},
	})
	for range 2 {
		require.NoError(t, bundle.AppendAbandonment(t.Context(), "C", abandoned.Events, record.RepairRequest{
			ID:           "end-C",
			Reason:       "损坏",
			SecondPerson: "示例-督",
		}))
	}

	require.Equal(t,
		[]string{
			"终止办件 A 理由:→重复 复核人:→没有经过复核",
			"终止办件 B 理由:→重复 复核人:→示例-督",
			"撤销投诉 D 理由:→登记错了 复核人:→没有经过复核",
			"终止办件 C 理由:→损坏 复核人:→示例-督",
		},
		storetest.AuditLines(t, bundle, record.AuditFilter{Kind: record.AuditIntervention, Area: "/T/XW/"}),
	)
	told := slices.DeleteFunc(storetest.OutboxOf(t, bundle), func(line string) bool {
		return !strings.HasPrefix(line, "update")
	})
	require.Equal(t, []string{
		"update XW-GV  auditor",
		"update XW-GV  supervisor",
		"update XW-GV  supervisor",
		"update XW-GV  supervisor",
	}, told)
}
