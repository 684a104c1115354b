package sim

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/sampleform"
	"gongzhi/procedure"
)

// asking returns a count sheet whose sender wants to be asked about doubts, as the console does.
func asking(sheet Object) Object {
	sheet = maps.Clone(sheet)
	sheet["ask"] = true
	return sheet
}

func doubtsOf(c *Case, reader *Actor) []cases.AnswerDoubt {
	var detail cases.CaseDetail
	reader.Get("/cases/" + c.Number).Into(&detail)
	return detail.Warnings
}

// requireDoubt requires that a reader finds a doubt on the page of a case and in its events.
func requireDoubt(t *testing.T, c *Case, reader *Actor, code, says string) {
	t.Helper()
	doubts := doubtsOf(c, reader)
	at := slices.IndexFunc(doubts, func(d cases.AnswerDoubt) bool { return d.Code == code })
	require.GreaterOrEqual(t, at, 0, "%v", doubts)
	require.Contains(t, doubts[at].Message, says)
	require.Contains(t, string(reader.Get("/cases/"+c.Number+"/events?limit=500").Must().Body), doubts[at].Message)
}

// A client that sends no explanation and no reason gets through an election, and each doubt stays on record.
func TestElection_UnexplainedDoubtsPassAndAreKept(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlace()
		e.submit("place", Object{"hours": "全天", "stations": []Object{{"name": "一站", "place": "会场"}}})
		requireDoubt(t, e.Case, e.witness, "election.hours", "看不出投票几点开始")
		e.submit("proxies", Object{})
		e.to("2026-11-22")
		e.agreeOn(balancedSheet("一站", 900, 800))
		e.submit("count", nil)
		require.Len(t, e.board().Ballots[0].Result.Doubts, 1)
		sendAnswer(e.Case, "witness", "agree", reply{by: e.witness}).Must()
		requireDoubt(t, e.Case, e.organiser, "opinion.missing", "没有写明核实的情况")
		require.Contains(t, e.lastNotice("结果"), "100 张没有收回")
	})
}

func TestElection_AnUnexplainedSizeOfTheRollIsPublishedAndKept(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilRoll()
		e.submit("roll", Object{"voters": 300})
		e.untilFinal(scriptedPeople(scriptedNames...))
		e.submit("final", Object{"voters": 298})
		requireDoubt(t, e.Case, e.witness, "election.voters", "公布的名单是 300 人，现在填的是 298 人，")
		require.Contains(t, e.lastNotice("更正公告"), "更正后共 298 人")
	})
}

func TestElection_AStaffMemberWithNamesakesNeedsNoNumber(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlaceOnRoll("王芳", "王芳")
		e.submit("place", Object{"hours": "8:00 至 18:00", "stations": []Object{{"name": "一站", "place": "会场"}},
			"staff": []Object{{"name": "王芳", "duty": "scrutineer"}}})
		requireDoubt(t, e.Case, e.witness, "election.namesake", "有 2 位王芳")
	})
}

func TestAContractIsRegisteredUnderTheOfficesOwnNumber(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.announce(Object{"deposit": 0})
		s.awardTo(s.c, 500_000_00)
		s.task(s.c, "signed")
		s.answer(s.c, "signed", "submit", Object{"signed_on": s.w.Today().String(), "contract_no": s.c.Number, "pay_within": 30,
			"parts": []Object{{"day": s.c.Form()["until"], "price": 500_000_00}}}).Must()
		page := string(s.registerContract(Object{"number": "望街合〔2026〕7号", "pay_within": 15}).Must().Body)
		require.Contains(t, page, "办件里的合同编号是 "+s.c.Number+"，台账登记的是 望街合〔2026〕7号")
		require.Contains(t, page, "办件里约定验收后 30 日内付款")
	})
}

func TestRecusal_ASecretaryWhoIsTheDirectorAdvisesOnHisOwnVote(t *testing.T) {
	story(t, func(w *World) {
		community := w.Communities[0].Code
		director := only(w, community, procedure.CommunityDirector)
		dismissAll(w, community, procedure.PartySecretary)
		secondPost(w, director, community, procedure.PartySecretary, w.Today().String())
		task := mustFile(director, "consent", sampleform.HouseholdsVote("楼道加装扶手", "方便老人上下楼")).OpenTasks()[0]
		require.Equal(t, procedure.PartySecretary, task.Holder.Role)
		say(director, task.ID, procedure.Agree).Must()
	})
}
