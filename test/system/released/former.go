package released

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/record"
	"gongzhi/test/system/systemtest"
)

// formerStories adds the steps from KeptOn on of the cases that only earlier releases could file. A number in the name
// of a story is the version of its steps; without one it is version 1.
func (s *Script) formerStories() {
	s.formerAdmissions()
	s.formerConventions()
	s.endsVote("vote 2 with a receipt")
	s.firstElections()
	s.laterElections()
	s.formerMidterm()
	s.formerParties()
	s.firstPurchases()
	s.laterPurchases()
	s.formerSmallPurchases()
	s.formerGrants()
	s.formerFormats()
	s.storedSwitches()
}

// formerAdmissions has an application whose joint review is open, and one member of which never answers. Another is
// for work of one day without money, which nobody has been asked to pay.
func (s *Script) formerAdmissions() {
	const story = "admission 2 in the joint review"
	for _, login := range jointReviewers[:len(jointReviewers)-1] {
		s.on(story, KeptOn, Says(login, "joint-review", "agree"))
	}
	s.on(story, Civil("2027-01-11"), Says("lxh.zhao", "decision", "agree"),
		Says("office.xu", "publication", "publish"), reaches("tjj.sun", "funding"))

	s.on("admission 3 without money", KeptOn, Says("sq0101.tao", "handover", "received"))
}

// formerConventions has a draft on display, and one that the meeting has rejected.
func (s *Script) formerConventions() {
	held := Civil("2027-01-06")
	story, director := "convention", huaiyin.director
	s.on(story, Civil("2026-12-23"), Fills(director, "draft", "submit", fields{}))
	s.on(story, held, adoptsConvention(director, held), Says(director, "report", "submit"),
		reaches("jd01.jin", "filing"))

	story, director = "convention 2 after a rejection", shiliu.director
	s.on(story, KeptOn, Says(director, "rejection", "redraft"), Fills(director, "draft", "submit", fields{}))
	s.on(story, held, adoptsConvention(director, held), Says(director, "report", "submit"),
		Says("jd01.jin", "filing", "accept"), Says(director, "publication", "publish"))
	s.on(story, Civil("2027-02-01"), endsWith(procedure.Completed, "居民公约已公布"))
}

// formerFormats has cases of definitions that are stored in an earlier format.
func (s *Script) formerFormats() {
	// A post of the district's own approves.
	s.on("expenses at an own post", KeptOn, paysExpenses("jd01.zheng")...)

	// The filer's leader is asked. The demo names no leaders, so the street's head has the task.
	story := "leave of format 7"
	s.on(story, KeptOn, Says(buyerHead, "deputy", "agree"))
	s.on(story, Civil("2026-12-28"), saysInPerson(buyer, "returned", "done"), endsWith(procedure.Completed, "已销假"))

	// An office of the street is asked. It has no members, so the street's head has the task.
	s.on("case of format 8", KeptOn, Says(buyerHead, "check", "agree"), endsWith(procedure.Completed, "材料已核对"))

	// The stage declares what is paid to whom.
	s.on("case of format 9", KeptOn, Says("jd01.chu", "pay", "paid"), endsWith(procedure.Completed, "已补助 800.00 元"))
}

// storedSwitches goes on with what is stored with a switch that no request has today: a letter with any_letter and
// holds, a vote with late_entry, a pending correction with at_once, and drafts with the first three.
func (s *Script) storedSwitches() {
	s.on("challenge with switches", KeptOn, corrects(buyer, "points", "送达时间的要求排斥外地的供应商。", procedure.Agree),
		Says(buyerHead, "answer", "object"))
	s.on(openVoteStory, KeptOn, corrects(Organiser, "proposal", "业委会 2026 年第 6 次会议", procedure.Agree))

	const story = "definition with a pending correction at once"
	s.on(story, KeptOn, confirms, hasGoneBack)
	s.endsRepair(story)

	s.on("draft of a letter", KeptOn, filesDraft(buyer), Says(buyerHead, "answer", "object"))
	s.on("draft without a version", KeptOn, filesDraft(Organiser))
	s.on("draft of version 2", KeptOn, filesDraft(Organiser))
}

// filesDraft opens the draft whose id the story has in the place of a case number, and files its form unchanged. The
// case must get today's steps.
func filesDraft(login string) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		var draft struct {
			Kind procedure.Kind
			Form fields
		}
		c.As(t, login).Get(t, "/drafts/"+c.Number(), &draft)
		Files(login, draft.Kind, draft.Form)(t, c)

		for _, p := range catalog.All() {
			if p.Kind == draft.Kind {
				require.Equal(t, p.Versions().Latest(), stepsOf(t, c.Town, c.Number()))
			}
		}
	}
}

// stepsOf returns the version of the steps that a case was filed with.
func stepsOf(t *testing.T, w *systemtest.Town, number string) procedure.StepsVersion {
	t.Helper()
	var d struct {
		Filing struct{ Form struct{ Version int } }
	}
	w.As(t, "audit.dou").Get(t, "/cases/"+number, &d)
	return procedure.StepsVersion(max(d.Filing.Form.Version, 1))
}

// saysInPerson answers a task that a person holds, and not a post.
func saysInPerson(login, stage string, a procedure.Answer) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		var task record.Task
		isHeld := func() bool {
			task, _ = c.Look(t, c.Number()).OpenTask(stage, "", "")
			return task.Holder.User == login
		}
		systemtest.Eventually(t, "a task of "+stage+" for "+login+" in "+c.Number(), systemtest.SettleLimit, isHeld)

		c.As(t, login).Post(t, systemtest.ActionsPath(task.ID), systemtest.Decision(a, ""), nil)
	}
}
