package released

import (
	"maps"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/sampleform"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/procedure/consent"
	"gongzhi/procedure/refusal"
	"gongzhi/test/system/systemtest"
)

// latestVersions has a running case of every procedure in the version that came with 4383fa5.
func (s *Script) latestVersions() {
	s.fourthElection()
	s.thirdMidterm()
	s.thirdParty()
	s.shortPurchase(5, "purchase 5 in service", "代购服务", Civil("2026-11-12"), Civil("2026-12-01"))
	s.shortPurchase(5, "purchase 5 before the opening", "康复服务", Civil("2026-12-29"), Civil("2027-01-18"))
	s.fundedGrant(5, "助医公益创投", ankang, books(buyerHead, fields{"review": fields{"seq": 1, "approved": true}}))
	s.fourthAdmission()
	s.secondRefusal()
	s.thirdVote()
	s.thirdConvention()
	s.storedSwitches()
}

// fourthElection has a programme open an election, in which one seat is still open on keptOn.
func (s *Script) fourthElection() {
	const programme, story = "programme 4", "election 4 before a second ballot"
	c, second := dengta, Civil("2026-12-27")
	s.programmedElection(programme, story, 4, c, Civil("2026-12-20"), 95, 90, 50, 45)
	s.on(story, Civil("2026-12-21"), reaches(c.Organiser, "arrange"))
	s.on(story, KeptOn, Fills(c.Organiser, "arrange", "submit", fields{"next": second}))
	s.at(story, evening(second), c.shortCount(2, c.votes("member", 6, 60, 40))...)
	s.on(story, second.AddDays(1), c.endsElection()...)
	s.on(programme, second.AddDays(1), Says(c.street, "conclude", "submit"), endsWith(procedure.Completed, "共 1 个"))
}

// endsElection is certifies in the steps since version 2, where the director records the handover.
func (c community) endsElection() []ScriptAct {
	return []ScriptAct{
		Says(c.street, "review", "agree"),
		Says(c.director, "handover", "submit"),
		Fills(c.director, "leaders", "submit", fields{"supervisors": c.names(40, 41, 42)}),
		endsWith(procedure.Completed, "应选 5 人，当选 5 人"),
	}
}

// thirdMidterm has a departure and a recall, and the by-election that follows the story "departure ended".
func (s *Script) thirdMidterm() {
	s.death(3, "示例-许安")
	s.failedRecall(3, 11)

	const story = "by-election 3"
	s.on(story, Civil("2026-11-23"), openedBy("departure ended", "by-election"))
	s.shortByElection(story, Chaosheng, 8)
}

// thirdParty has a Party election whose candidates are on display on keptOn.
func (s *Script) thirdParty() {
	const story, secretary, office = "party 3 on display", "sq0103.fu", "jd01.dang"
	day := Civil("2027-01-06")
	s.on(story, Civil("2026-12-21"), Files(secretary, "party", fields{"version": 3, "term": 5, "day": day, "seats": 3}),
		Fills(office, "reply", "agree", fields{}),
		Fills(secretary, "recommend", "submit", fields{"people": tingyu.names(50, 51, 52, 53)}),
		Says(office, "approve", "agree"))
	s.on(story, day, tingyu.electsParty(secretary, office, day)...)
}

// fourthAdmission has work that is under way on keptOn. Its community reports after the last day.
func (s *Script) fourthAdmission() {
	const story, director = "admission 4 under way", "sq0101.tao"
	form := sampleform.Override(systemtest.Application("年末网点回访", "0101"), fields{
		"version": 4,
		"start":   "2026-12-14",
		"end":     "2026-12-27",
	})

	filed := Civil("2026-12-07")
	s.on(story, filed, Files("tjj.sun", admission.Kind, form), Says("office.qian", "formal-review", "accept"),
		Says("jd01.jin", "street-hearing", "agree"), Says(director, "community-hearing", "agree"))
	for _, login := range []string{"zzb.he", "sgb.lv", "mzj.shi", "czj.zhang", "sfj.kong", "jw.cao"} {
		s.on(story, filed, Says(login, "joint-review", "agree"))
	}
	s.on(story, filed, Says("lxh.zhao", "decision", "agree"), Says("office.xu", "publication", "publish"),
		Says("tjj.sun", "funding", "paid"), Says(director, "handover", "received"))
	s.on(story, Civil("2026-12-28"), Says(director, "progress", "report"), endsWith(procedure.Completed, "到期"))
}

// secondRefusal has a refusal that the department disputes. On keptOn it waits for the office's ruling.
func (s *Script) secondRefusal() {
	const story = "refusal 2 in dispute"
	filed := Civil("2026-12-21")
	form := sampleform.Override(sampleform.Refusal("XW-SWJ", filed), fields{"version": 2})
	s.on(story, filed, Files("sq0102.jiang", refusal.Kind, form), Says("swj.zhou", "response", "dispute"))
	s.on(story, KeptOn, Says("office.qian", "ruling", "uphold"), endsWith(procedure.Completed, ""))
}

// thirdVote has a vote that is open on keptOn. Its form has the switch late_entry.
func (s *Script) thirdVote() {
	form := ownersVote("电梯更新", fields{"version": 3, "vote_only": true, "late_entry": true})
	s.voteWithReceipt("vote 3 with a receipt", form, "committee-opinion")
}

// ownersVote returns the form of a vote in 听雨花园, with further fields.
func ownersVote(title string, more fields) fields {
	return sampleform.Override(sampleform.OwnersVote(title, "工期 20 日，预算 30 万元，从住宅专项维修资金列支。"), more)
}

// thirdConvention has a convention that the meeting has adopted. On keptOn it waits for the street.
func (s *Script) thirdConvention() {
	const story, director = "convention 3 before the filing", "sq0103.qi"
	held := Civil("2026-12-21")
	s.on(story, Civil("2026-11-23"), Files(director, "convention", fields{
		"version": 3,
		"title":   "听雨社区居民公约",
		"why":     "补上装修的约定。",
		"text":    "一、晚十点以后不装修。\n二、装修垃圾当日清运。",
		"body":    "representatives",
	}), Says("sq0103.fu", "study", "agree"))
	s.on(story, Civil("2026-12-07"), Fills(director, "draft", "submit", fields{
		"meeting_day":   held,
		"meeting_time":  "9:00",
		"meeting_place": "党群服务中心",
	}))
	s.on(story, held, Fills(director, "assembly", "submit", fields{
		"held":     held,
		"eligible": 45,
		"present":  40,
		"yes":      36,
	}), reaches("jd01.jin", "filing"))
	s.on(story, KeptOn, Says("jd01.jin", "filing", "accept"), Says(director, "publication", "publish"))
	s.on(story, Civil("2027-02-01"), endsWith(procedure.Completed, "居民公约已公布"))
}

// storedSwitches has what the console of 4383fa5 stored with the switches of its requests: a letter, drafts, a pending
// correction and an answer.
func (s *Script) storedSwitches() {
	eve := Civil("2026-12-21")
	letter := fields{
		"by":         linli.name,
		"received":   eve,
		"about":      "documents",
		"points":     "送达时间的要求排斥区外的供应商。",
		"any_letter": true,
		"holds":      true,
	}
	about := map[string]string{"purchase": "purchase 5 before the opening"}
	story := "challenge with switches"
	s.on(story, eve, filesAbout(buyer, "purchase-challenge", letter, about))
	s.on(story, KeptOn, corrects(buyer, "points", "送达时间的要求排斥外地的供应商。", procedure.Agree),
		Says(buyerHead, "answer", "object"))

	s.on("draft of a letter", eve, func(t *testing.T, c ScriptCase) {
		form := maps.Clone(letter)
		form["by"], form["purchase"] = ankang.name, c.Numbers["purchase 5 before the opening"]
		drafts(buyer, "purchase-challenge", form)(t, c)
	})
	s.on("draft without a version", eve, drafts(Organiser, consent.Kind, ownersVote("消防改造", fields{"late_entry": true})))
	s.on("draft of version 2", eve,
		drafts(Organiser, consent.Kind, ownersVote("绿化改造", fields{"version": 2, "late_entry": true})))

	const director = "sq0101.tao"
	story = "definition with a pending correction at once"
	s.on(story, eve, filesImported(director, "repair fund", fields{"matter": "修长椅", "amount": 300_00}),
		Says(buyer, "review", "agree"),
		proposes(director, fields{"values": fields{"amount": 3000_00}, "at_once": true}), awaitsConfirmation)
	s.on(story, KeptOn, confirms, hasGoneBack, Says(buyerHead, "head", "agree"), Says(director, "report", "submit"),
		endsWith(procedure.Completed, "已使用 3,000.00 元"))

	story = "small purchase 3 accepted at once"
	s.on(story, Civil("2026-10-12"), Files(buyer, "small-purchase", fields{
		"version":     3,
		"title":       "桌椅",
		"item":        "桌椅",
		"from":        "2026-10-12",
		"supplier":    "示例-桌椅商行",
		"amount":      2000_00,
		"budget_line": "社区工作经费",
	}), Says(buyerHead, "approval", "agree"))
	s.on(story, eve, sends(buyer, "acceptance", "submit", fields{"accepted_on": "2026-10-13", "final": 2000_00},
		fields{"happened": fields{"day": "2026-10-13", "at_once": true}}), happenedOn("acceptance", "2026-10-13"))
	s.on(story, KeptOn, Fills(buyer, "payment", "paid", fields{"paid_on": KeptOn, "voucher": "零星-0052"}),
		endsWith(procedure.Completed, "已支付 2,000.00 元"))

	story = "by-election before its scheme"
	s.on(story, eve, Files(shiliu.street, "by-election", fields{"community": shiliu.code, "since": eve}))
	s.on(story, KeptOn, withdraws(shiliu.street))
}

// drafts saves a draft. Its story has the draft's id in the place of a case number.
func drafts(login string, kind procedure.Kind, form fields) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		var draft struct{ ID string }
		c.As(t, login).Post(t, "/drafts", fields{"kind": kind, "title": c.Story, "form": form}, &draft)
		require.NotEmpty(t, draft.ID)
		c.Numbers[c.Story] = draft.ID
	}
}

// electsParty goes from the members' meeting to the end, in the steps since version 2.
func (c community) electsParty(secretary, office string, day calendar.Date) []ScriptAct {
	votes := c.votes("", 50, 36, 33, 30, 10)["votes"].([]fields)
	second := []fields{{"item": "due", "count": 46}}
	for _, item := range []string{"present", "issued", "returned"} {
		second = append(second, fields{"item": item, "count": 37})
	}
	for _, v := range votes {
		second = append(second, fields{"item": "votes", "name": v["name"], "count": v["for"]})
	}

	return []ScriptAct{
		Fills(secretary, "meeting", "submit", fields{
			"held":      day,
			"due":       46,
			"present":   37,
			"issued":    37,
			"returned":  37,
			"votes":     votes,
			"secretary": voterName(c.code, 50),
		}),
		Fills(office, "recheck", "agree", fields{"second": second}),
		Says(office, "approval", "agree"),
		endsWith(procedure.Completed, "应选 3 人，当选 3 人"),
	}
}
