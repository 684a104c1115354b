package elections

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/programme"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

func programmeFiling(form programme.Form) procedure.Filing {
	form.Version = programme.Procedure().Versions().Latest()
	form.Communities = []string{"0201", "0202"}
	form.Term = 7
	form.Day = wt.Date("2026-11-22")
	form.Chooser = election.Representatives
	facts, err := json.Marshal(programme.Facts{Title: "望潮街道 2026 年居民委员会换届工作", Form: form})
	if err != nil {
		panic(err)
	}
	f := electionFiling(func(*election.Form) {})
	f.Kind, f.Facts = programme.Kind, facts
	return f
}

// programmeScripts: one of two communities has an election under way already; in another year both committees are
// renewed, and one Party organisation is told not to.
func programmeScripts() []wt.Script {
	return []wt.Script{
		{
			Name:         string(programme.Kind),
			Start:        "2026-09-23 09:00",
			Filing:       programmeFiling(programme.Form{}),
			State:        procedure.Completed,
			ChildRefusal: "这个社区的换届选举还没有办结。",
			Scenes: []wt.Scene{
				wt.Says("2026-09-24 10:00", "again", procedure.Submit, office),
				wt.Ends("2026-12-08 10:00", "XW-0202", procedure.Completed, "新一届居民委员会已产生"),
				wt.Ends("2026-12-09 10:00", "XW-0201", procedure.Terminated, "选举没有举行"),
				wt.Says("2026-12-10 10:00", "conclude", procedure.Submit, office),
			},
		},
		{
			Name:  string(programme.Kind) + "-both",
			Start: "2026-09-23 09:00",
			State: procedure.Completed,
			Filing: programmeFiling(programme.Form{
				Parts:      programme.Both,
				PartyTerm:  5,
				PartyDay:   wt.Date("2026-10-20"),
				PartySeats: 5,
			}),
			Scenes: []wt.Scene{
				wt.Ends("2026-09-28 10:00", "XW-party-0202", procedure.Rejected, "街道党工委认为暂不换届"),
				wt.Ends("2026-10-27 10:00", "XW-party-0201", procedure.Completed, "新一届党组织已产生"),
				wt.Ends("2026-12-08 10:00", "XW-0201", procedure.Completed, "新一届居民委员会已产生"),
				wt.Ends("2026-12-08 11:00", "XW-0202", procedure.Completed, "新一届居民委员会已产生"),
				wt.Says("2026-12-10 10:00", "conclude", procedure.Submit, office),
			},
		},
	}
}

// nominated plays an election that comes after that of the Party organisation, up to its nomination.
func nominated(t *testing.T, order int64, more ...wt.Scene) *wt.Harness {
	t.Helper()
	s := family.Script("election-after-party")
	s.Filing = partyFirst(order)
	s.Scenes = append(s.Scenes[:5:5], append(more, wt.Does("2026-11-02 10:00", "", procedure.Command{
		Action: procedure.ActTerminate,
		Actor:  wt.Ops,
	}))...)
	return family.Perform(t, s)
}

// TestOrder: by custom the Party organisation elects first. Whatever becomes of that, the nomination is
// open on its last day.
func TestOrder(t *testing.T) {
	t.Parallel()
	done := wt.Ends("2026-10-30 09:00", "XW-DZ-2026-003", procedure.Completed, "新一届党组织已产生")
	dropped := wt.Ends("2026-10-30 09:00", "XW-DZ-2026-003", procedure.Rejected, "街道党工委认为暂不换届")
	orphaned := wt.Ends("2026-10-30 09:00", "XW-HJ-2026-001", procedure.Terminated, "不再换届")
	const still = "本待办发出时，社区党组织换届 XW-DZ-2026-003 尚未办结"
	for name, c := range map[string]struct {
		order       int64
		more        []wt.Scene
		opened, why string
	}{
		"reminded of it":            {order: election.OrderReminds, more: nil, opened: "2026-10-28 10:00", why: still},
		"the order does not matter": {order: election.AnyOrder, more: nil, opened: "2026-10-28 10:00", why: ""},
		"waits until it has elected": {
			order:  election.OrderWaits,
			more:   []wt.Scene{done},
			opened: "2026-10-30 09:00",
			why:    "",
		},
		"waits until it is given up": {
			order:  election.OrderWaits,
			more:   []wt.Scene{dropped},
			opened: "2026-10-30 09:00",
			why:    "社区党组织换届 XW-DZ-2026-003 未选出：街道党工委认为暂不换届",
		},
		"nobody is left to tell": {
			order:  election.OrderWaits,
			more:   []wt.Scene{orphaned},
			opened: "2026-10-30 09:00",
			why:    "",
		},
		"but not beyond the law": {order: election.OrderWaits, more: nil, opened: "2026-11-01 00:00", why: still},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			harness := nominated(t, c.order, c.more...)
			tasks := harness.OpenedAt("nomination", "")
			require.Len(t, tasks, 1)
			require.Equal(t, c.why, tasks[0].Subject)
			for _, e := range harness.Of(procedure.TaskOpened) {
				if wt.Payload[procedure.Opened](e).Stage == "nomination" {
					require.WithinDuration(t, wt.At(c.opened), e.At, 0)
				}
			}
		})
	}
}

// TestOrder_TheNextIsTold: a programme tells each residents' election how that of the Party organisation before it has
// ended, and no other.
func TestOrder_TheNextIsTold(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, family.Script("election-programme-both"))
	require.Equal(t, "XW-party-0201", c.Linked.Opened[1].After)
	require.Equal(t, map[string]procedure.FamilyNews{
		"case:XW-0201": {
			Case:    "XW-party-0201",
			Outcome: procedure.Outcome{State: procedure.Completed, Result: "新一届党组织已产生"},
		},
		"case:XW-0202": {
			Case:    "XW-party-0202",
			Outcome: procedure.Outcome{State: procedure.Rejected, Result: "街道党工委认为暂不换届"},
		},
	}, c.Linked.Told)
}
