package caseapi_test

import (
	"encoding/json"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/votetest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/yamlfile"
	"gongzhi/server/servertest"
)

// playFund records a case of activity_fund.yaml, in which the head approves only large amounts. The script has +stage
// to enter a stage, stage=answer to answer it, stage= to close its task unanswered, and !line for a correction that
// changes that line. ? proposes a correction, and ?stage makes it, with the holder of that stage as its confirmer.
func playFund(t *testing.T, script string, edits ...func(*flow.Definition)) (graph procedure.Graph, paper string) {
	world := votetest.New(t)
	file, err := os.ReadFile("testdata/activity_fund.yaml")
	require.NoError(t, err)
	d, err := yamlfile.Read(file)
	require.NoError(t, err)
	for _, edit := range edits {
		edit(d)
	}

	world.Defines("xw-fund", d, true)
	c := servertest.SampleCase()
	c.Filing.Kind, c.Form = "xw-fund", `{"matter":"重阳节"}`

	number := world.FileCase(c)
	tasks, rounds := map[string]string{}, map[string]int{}
	var proposal int64
	for _, word := range strings.Fields(script) {
		stage, answer, _ := strings.Cut(strings.TrimLeft(word, "+!?"), "=")
		switch {
		case word[0] == '+':
			rounds[stage]++
			world.Record(number, procedure.StageEntered, procedure.Entered{Stage: stage, Round: rounds[stage]})
			task := servertest.SampleTask()
			task.Stage = stage
			task.Title = stage
			task.Round = rounds[stage]
			tasks[stage] = world.OpenTask(number, task)
			continue
		case word == "?":
			world.Record(number, procedure.CorrectionProposed, procedure.Proposal{})
			events, err := world.App.Cases.Reader.Events(t.Context(), number, 0, 0)
			require.NoError(t, err)
			proposal = int64(len(events))
			continue
		case word[0] == '!', word[0] == '?':
			made := servertest.NewCommand("clerk", number)
			made.Fields = json.RawMessage(c.Form)
			made.Amended = &procedure.Amended{Title: c.Title, Facts: c.Filing.Facts}
			made.Correction = &procedure.Correction{
				FactsBefore: c.Filing.Facts,
				Rework:      &procedure.Rework{Lines: []string{stage}},
			}
			if word[0] == '?' {
				made.Correction.Rework = nil
				made.Correction.Confirmers = []procedure.Confirmer{
					{Holder: servertest.SampleTask().Holder, Review: stage},
				}
			}
			world.RecordCommand(made, procedure.CaseCorrected, procedure.Corrected{
				GoesBack: true,
				Proposal: proposal,
				Amends:   procedure.Amends{Version: 2},
			})
			continue
		case answer == "":
			world.Record(number, procedure.TaskClosed, procedure.Dropped{
				Task:  tasks[stage],
				Why:   "内容已更正",
				Cause: procedure.DropUnneeded,
			})
		default:
			world.RecordCommand(servertest.NewCommand("member", number), procedure.TaskAnswered, procedure.Answered{
				Task:   tasks[stage],
				Stage:  stage,
				Round:  rounds[stage],
				Answer: procedure.Answer(answer),
				Label:  stage + "的答复",
			})
		}
		world.Record(number, procedure.StageLeft, procedure.Left{
			Stage:  stage,
			Round:  rounds[stage],
			Answer: procedure.Answer(answer),
		})
	}

	graph = servertest.ReadOK[procedure.Graph](t, world.As("office").Do(http.MethodGet, "/cases/"+number+"/graph", nil))
	return graph, wordText(t, world.As("office").Do(http.MethodGet, "/documents/approval/docx?case="+number, nil))
}

func TestAnApprovalIsShownOnlyIfItWasGivenAndStands(t *testing.T) {
	t.Parallel()
	const toHead, lapsed = "+review review=agree +head ", "head的答复（此后经退回或更正，已失效）"
	for name, tc := range map[string]struct{ script, phase, paper string }{
		"given": {
			script: toHead + "head=agree +last",
			phase:  procedure.MarkDone,
			paper:  "head的答复",
		},
		"corrected before an answer": {
			script: toHead + "!head head= +last",
			phase:  procedure.MarkUnneeded,
			paper:  "无需答复：内容已更正",
		},
		"corrected after the answer": {
			script: toHead + "head=agree +last !head last= +last",
			phase:  procedure.MarkUnneeded,
			paper:  lapsed,
		},
		"returned and lowered": {
			script: toHead + "head=agree +last last=again +review review=agree +last",
			phase:  procedure.MarkUnneeded,
			paper:  lapsed,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g, paper := playFund(t, tc.script)
			stands := tc.phase == procedure.MarkDone
			require.Equal(t, procedure.GraphPhase{
				Name:  "负责人审批",
				State: tc.phase,
				From:  "2026-09-21",
				To:    "2026-09-21",
			}, g.Phases[1])
			require.Equal(t, stands, g.Step("head").Mark.State == procedure.MarkDone)

			taken := map[string]bool{}
			for _, e := range g.Edges {
				taken[e.From+">"+e.To] = e.Taken
			}
			require.Equal(t, []bool{stands, !stands}, []bool{taken["head>last"], taken["review>last"]})
			require.Contains(t, paper, tc.paper)
			require.Equal(t, tc.paper == lapsed, strings.Contains(paper, "已失效"))
			require.NotContains(t, paper, "last的答复（", "the return itself stands")
		})
	}
}

func TestAnApprovalLapsesWhenItsHolderDecidesAgain(t *testing.T) {
	t.Parallel()
	const proposed = "+review review=agree +head head=agree +last ? +Correction "
	for answer, want := range map[string]int{"reconsider": 1, "agree": 0} {
		_, paper := playFund(t, proposed+"Correction="+answer+" ?head last= +head head=agree +last")
		require.Equal(t, want, strings.Count(paper, "head的答复（此后经退回或更正，已失效）"), answer)
		require.Equal(t, want, strings.Count(paper, "已失效"), answer)
	}
}

func TestAnApprovalLapsesWhenTheCorrectedCaseJumpsOverIt(t *testing.T) {
	t.Parallel()
	addJump := func(d *flow.Definition) {
		jump := flow.Line{Name: "indoors", When: []flow.Test{{Of: "place", Is: []string{"室内"}}}, Go: "last"}
		d.Order = slices.Insert(d.Order, 1, jump)
	}
	g, paper := playFund(t, "+review review=agree +head head=agree +last !indoors last= +last", addJump)
	require.Contains(t, paper, "head的答复（此后经退回或更正，已失效）")
	require.NotEqual(t, procedure.MarkDone, g.Step("head").Mark.State)
	require.Equal(t, procedure.MarkDone, g.Step("review").Mark.State, "the approval before the jump stands")
}
