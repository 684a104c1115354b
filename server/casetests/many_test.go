package casetests

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/polls/votetest"
	"gongzhi/internal/procedure"
	"gongzhi/server/servertest"
)

func TestOneRequestUrgesAllWhoHaveNotAnswered(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.AlsoHolds("clerk", "XW-SG", procedure.AdmissionMember)
	const number = servertest.SampleNumber
	add := func(unit, stage string) string {
		task := servertest.SampleTask()
		task.Holder.Unit, task.Stage = unit, stage
		return w.OpenTask(number, task)
	}
	waited := add("A", "review")
	add("XW-SG", "review") // the sender's own, in another post
	w.AgreeTask(add("B", "review"), "street")
	w.Record(number, procedure.TaskUnmanned, procedure.Tasked{Task: add("C", "review")})
	w.Record(number, procedure.TaskUrged, procedure.Urged{Task: add("D", "review")})
	add("E", "handover")
	w.Record(number, procedure.TaskBlocked, procedure.Tasked{Task: add("F", "review")})

	c, path := w.As("clerk"), w.TaskPath(w.TaskID)+"/actions"
	require.Equal(t, http.StatusOK, c.Do(http.MethodPost, path, `{"action":"urge"}`).Code)
	require.Empty(t, w.Sent[0].Others)
	require.Equal(t, http.StatusOK, c.Do(http.MethodPost, path, `{"action":"urge","all":true}`).Code)
	require.Equal(t, []string{waited}, w.Sent[1].Others)
	servertest.RefusedWith(t,
		w.As("member").Do(http.MethodPost, path, `{"action":"answer","answer":"agree","all":true}`),
		422,
		"all.unexpected",
	)
}

func TestActionsOfOtherPostsAreIrrelevant(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	for login, want := range map[string][]procedure.Action{
		"member": {procedure.ActCopy},
		"clerk":  {procedure.ActWithdraw, procedure.ActCopy},
		"office": {procedure.ActCopy, procedure.ActPause, procedure.ActResume},
	} {
		var relevant []procedure.Action
		for _, a := range servertest.Read[cases.CaseDetail](
			t, w.As(login).Do(http.MethodGet, "/cases/XW-ZR-2026-014", nil),
		).Actions {
			require.False(t, a.Irrelevant && a.Allowed)
			if a.Task == "" && !a.Irrelevant {
				relevant = append(relevant, a.Action)
			}
		}
		require.Equal(t, want, relevant, login)
	}
}

func TestAParentCountsItsChildrenAndNamesWhoIsAwaitedThere(t *testing.T) {
	t.Parallel()
	v := votetest.New(t)
	open := func(n int) {
		number := fmt.Sprintf("XW-DZ-2026-%03d", n)
		filing := procedure.Filing{
			Case:      number,
			Kind:      "party",
			Version:   1,
			District:  "XW",
			Initiator: procedure.Actor{Unit: "0101", Role: procedure.PartySecretary},
		}
		v.Record(number, procedure.CaseStarted, procedure.Started{Filing: filing, Title: "换届"})
		v.Record(servertest.PollNumber, procedure.ChildOpened, procedure.Child{Key: number, Case: number})
	}

	var childTasks []cases.TaskRow
	says := func() string {
		c := v.As("director")
		detail := servertest.Read[cases.CaseDetail](t, c.Do(http.MethodGet, "/cases/"+servertest.PollNumber, nil))
		require.Contains(t, c.Do(http.MethodGet, "/cases", nil).Body.String(), detail.Waits[0].For,
			"the list says the same")
		childTasks = detail.ChildTasks
		return detail.Sentence.Text
	}

	open(1)
	v.Record(servertest.PollNumber, procedure.WaitOpened, procedure.Waiting{
		Wait:         "w1",
		What:         procedure.WaitChild,
		For:          "XW-DZ-2026-001办结",
		AwaitedParty: procedure.Time,
	})

	task := servertest.SampleTask()
	task.Holder = procedure.Holder{Unit: "0101", UnitName: "槐荫社区", Role: procedure.CommunityDirector}
	id := v.OpenTask("XW-DZ-2026-001", task)
	require.Contains(t, says(), "子办件「换届」当前等待 槐荫社区（社区主任）")
	require.Len(t, childTasks, 1)
	require.Equal(t, id, childTasks[0].Task.ID)

	open(2)
	require.Contains(t, says(), "分别办理，共 2 件，未办结 2 件。其中「换届」当前等待 槐荫社区（社区主任）")
	events := servertest.Read[[]cases.EventView](t,
		v.As("director").Do(http.MethodGet, "/cases/"+servertest.PollNumber+"/events", nil))
	require.Equal(t, "换届", events[len(events)-1].About)
}
