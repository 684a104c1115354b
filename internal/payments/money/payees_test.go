package money

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
)

func TestATransferEndsOnlyTheDoubtsAboutThePayeeOfItsDay(t *testing.T) {
	t.Parallel()
	p := sampleProcedure()
	p.Payees = []string{"name", "account"}
	p.Stages[3].Pays = &procedure.Payout{Amount: "sum", Payees: []string{"name"}, Accounts: []string{"account"}}

	noon := func(day int) time.Time { return time.Date(2027, time.March, day, 4, 0, 0, 0, time.UTC) }
	march := func(day int) calendar.Date { return calendar.DateOf(noon(day)) }
	on := func(day int, e procedure.Event) procedure.Event {
		e.At = noon(day)
		return e
	}
	opened := func(day int, task string) procedure.Event {
		return on(day, event(procedure.TaskOpened, "", procedure.Opened{Task: task}, ""))
	}
	paid := func(task string, day int) procedure.Event {
		happened := &procedure.Happened{Day: march(day)}
		a := procedure.Answered{Task: task, Stage: "pay", Answer: procedure.Paid, Happened: happened}
		return on(6, event(procedure.TaskAnswered, "payer", a, ""))
	}
	moved := func(day int, transfer procedure.Transfer) procedure.Event {
		transfer.Task = "a"
		return on(day, event(procedure.CaseCorrected, "payer", procedure.Corrected{Transfer: &transfer}, ""))
	}
	repeated := func(day int) procedure.Event { return moved(6, procedure.Transfer{Day: march(day)}) }
	upheld := moved(6, procedure.Transfer{Waiver: procedure.NotReturned})
	replaced := on(4, answer("clerk", "work", `{"sum":500,"name":"乙","account":"1"}`))
	returned := moved(2, procedure.Transfer{IsReturn: true, Day: march(2)})
	early := on(1, paid("a", 1))

	type events = []procedure.Event
	for name, test := range map[string]struct {
		events               events
		isFormer, isUnagreed bool
	}{
		"paid before the change":   {events{replaced, paid("a", 2)}, true, true},
		"paid on its day":          {events{replaced, paid("a", 4)}, false, false},
		"another one is later":     {events{opened(1, "b"), replaced, paid("a", 5), paid("b", 2)}, false, false},
		"written up afterwards":    {events{replaced, opened(5, "b"), paid("b", 2)}, false, false},
		"repeated before it":       {events{early, returned, replaced, repeated(3)}, true, true},
		"repeated after it":        {events{early, returned, replaced, repeated(5)}, false, true},
		"an earlier one is upheld": {events{early, returned, replaced, upheld}, true, true},
	} {
		all := append(events{answer("head", "first", ""), opened(1, "a")}, test.events...)
		all = filed(`{"sum":500,"name":"甲","account":"1"}`, all...)
		next := NewPayment(p, hook.Intake{}, all, p.Stages[3], procedure.Set{}, person("payer"), nil)
		doubts := fmt.Sprint(next.Doubts())
		assert.Equal(t, test.isFormer, strings.Contains(doubts, "原收款人"), name)
		assert.Equal(t, test.isUnagreed, strings.Contains(doubts, "修改后，未经他人批准"), name)
	}
}
