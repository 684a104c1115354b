package notify

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

func TestTheOperatorsAreToldIfTheOnlySuperiorIsARecusedHolder(t *testing.T) {
	t.Parallel()
	clerk := Person{User: "clerk"}
	head := Person{User: "head"}
	operator := Person{User: "operator"}
	m := DigestInput{
		People: func(to Message) []Person {
			switch {
			case to.To.Role == procedure.StreetHead:
				return []Person{head}
			case to.Task != "": // the head is recused from it
				return []Person{clerk}
			}
			return []Person{clerk, head}
		},
		Operators: func(string) []Officer { return []Officer{{Person: operator}} },
	}

	late := awaited.Item{
		Task:     "N.4",
		Holder:   procedure.Holder{Role: procedure.StreetOffice},
		Superior: procedure.Holder{Role: procedure.StreetHead},
	}
	require.Equal(t, []Person{operator}, m.superiors(late))
}

func TestASuperiorWhoIsTheHoldersDeputyIsToldAsBoth(t *testing.T) {
	t.Parallel()
	in := digestInputOn(18, taskDueOn(16))
	people := map[string]Person{"clerk": {User: "head", For: "李四"}, "head": {User: "head"}}
	in.People = func(m Message) []Person { return []Person{people[m.To.User]} }
	require.Equal(t, "李四", in.dailyDigests()[0].Lines[0].For)
	require.Equal(t, "head", in.weeklyDigests()[0].To.User)
}

func TestAnEscalatedDelayIsNewsOnlyAfterAChange(t *testing.T) {
	t.Parallel()
	const clerk, day = "李四（街道）", "2026-11-09"
	for name, c := range map[string]struct {
		sent     Message
		deadline bool
		want     int
	}{
		"escalated": {sent: Message{Kind: Escalated, Who: clerk, Day: day}, deadline: true, want: 0},
		"with others": {
			sent:     Message{Kind: Escalated, Late: []LineHolder{{"王五", "N.2"}, {clerk, "N.1"}}, Day: day},
			deadline: true,
			want:     0,
		},
		"another holder":     {sent: Message{Kind: Escalated, Who: "王五", Day: day}, deadline: true, want: 1},
		"another deadline":   {sent: Message{Kind: Escalated, Who: clerk, Day: "2026-11-02"}, deadline: true, want: 1},
		"before it was late": {sent: Message{Kind: Escalated, Who: clerk}, deadline: true, want: 1},
		"without a deadline": {sent: Message{Kind: Escalated, Who: clerk}, deadline: false, want: 0},
		"only reminded":      {sent: Message{Kind: Early, Who: clerk, Day: day}, deadline: true, want: 1},
	} {
		in := digestInputOn(18, taskDueOn(9))
		in.Items[0].Deadline = c.deadline
		in.Reminders = []Delivery{{Kind: c.sent.Kind, Task: "N.1", Person: Person{User: "head"}, Message: c.sent}}
		require.Len(t, in.weeklyDigests(), c.want, name)
	}
}

func TestAKnownDelayIsListedOnlyAfterANewOne(t *testing.T) {
	t.Parallel()
	in := digestInputOn(18, taskDueOn(2))
	in.Reports = digestInputOn(9, taskDueOn(2)).weeklyDigests()
	require.Empty(t, in.weeklyDigests())
	in.Items = append(in.Items, taskDueOn(16))
	require.Equal(t, []string{"2026-11-16", "2026-11-02"},
		slicex.Map(in.weeklyDigests()[0].Lines, func(l Line) string { return l.Day }))
}
