package released

import (
	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/test/system/systemtest"
)

// KeptOn is the day on whose morning the data of a release is kept.
var KeptOn = Civil("2026-12-22")

// eve is the day before KeptOn.
var eve = KeptOn.AddDays(-1)

// Civil parses a date such as 2026-11-08.
func Civil(text string) calendar.Date {
	d, err := calendar.ParseDate(text)
	if err != nil {
		panic(err) // a constant of the tests
	}
	return d
}

// releasedStories has a case of every procedure that is under way on KeptOn; the revision is in live. The steps before
// KeptOn make the data of the next release. The others go on with every release that has a story of that name.
//
// A story names the version of its steps, so its filing fails when the procedure gets a new one. Then copy its steps
// from KeptOn on into formerStories, and give it a new name.
func releasedStories() *Script {
	script := NewScript()
	script.admission()
	script.refusal()
	script.vote()
	script.convention()
	script.elections()
	script.rulings()
	script.midterm()
	script.party()
	script.purchases()
	script.letters()
	script.smallPurchases()
	script.grant()
	script.templates()
	script.transfer()
	script.correctedDefinitions()
	script.continuedCases()
	return script
}

// jointReviewers are the members of the joint meeting.
var jointReviewers = []string{"zzb.he", "sgb.lv", "mzj.shi", "czj.zhang", "sfj.kong", "jw.cao"}

// admission has work that is under way on KeptOn. Its community reports after the last day.
func (s *Script) admission() {
	const story, director = "admission 4 under way", "sq0101.tao"
	filed := Civil("2026-12-07")
	form := sampleform.Override(systemtest.Application("年末网点回访", "0101"), fields{
		"version": 4,
		"start":   "2026-12-14",
		"end":     "2026-12-27",
	})

	s.on(story, filed, Files("tjj.sun", admission.Kind, form), Says("office.qian", "formal-review", "accept"),
		Says("jd01.jin", "street-hearing", "agree"), Says(director, "community-hearing", "agree"))
	for _, login := range jointReviewers {
		s.on(story, filed, Says(login, "joint-review", "agree"))
	}
	s.on(story, filed, Says("lxh.zhao", "decision", "agree"), Says("office.xu", "publication", "publish"),
		Says("tjj.sun", "funding", "paid"), Says(director, "handover", "received"))

	s.on(story, Civil("2026-12-28"), Says(director, "progress", "report"), endsWith(procedure.Completed, "到期"))
}

// refusal has a refusal that the department disputes. On KeptOn it waits for the office's ruling.
func (s *Script) refusal() {
	const story = "refusal 2 in dispute"
	form := sampleform.Override(sampleform.Refusal("XW-SWJ", eve), fields{"version": 2})

	s.on(story, eve, Files("sq0102.jiang", refusal.Kind, form), Says("swj.zhou", "response", "dispute"))
	s.on(story, KeptOn, Says("office.qian", "ruling", "uphold"), endsWith(procedure.Completed, ""))
}

// convention has a convention that the meeting has adopted. On KeptOn it waits for the street.
func (s *Script) convention() {
	const story, director = "convention 3 before the filing", "sq0103.qi"
	s.on(story, Civil("2026-11-23"), Files(director, "convention", fields{
		"version": 3,
		"title":   "听雨社区居民公约",
		"why":     "补上装修的约定。",
		"text":    "一、晚十点以后不装修。\n二、装修垃圾当日清运。",
		"body":    "representatives",
	}), Says("sq0103.fu", "study", "agree"))
	s.on(story, Civil("2026-12-07"), Fills(director, "draft", "submit", fields{
		"meeting_day":   eve,
		"meeting_time":  "9:00",
		"meeting_place": "党群服务中心",
	}))
	s.on(story, eve, adoptsConvention(director, eve), reaches("jd01.jin", "filing"))

	s.on(story, KeptOn, Says("jd01.jin", "filing", "accept"), Says(director, "publication", "publish"))
	s.on(story, Civil("2027-02-01"), endsWith(procedure.Completed, "居民公约已公布"))
}

// adoptsConvention enters a meeting at which 36 of 45 representatives agree.
func adoptsConvention(director string, held calendar.Date) ScriptAct {
	return Fills(director, "assembly", "submit", fields{"held": held, "eligible": 45, "present": 40, "yes": 36})
}
