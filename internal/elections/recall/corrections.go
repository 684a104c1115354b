package recall

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// corrections returns the rules for correcting a mistyped value in a recall. The steps up to the polling day form a
// section, which is a part of the workflow that can run again after a correction.
func corrections(hooks elections.Hooks) procedure.CorrectionRules {
	basis := procedure.Basis{Text: elections.LawCommittee + "第二十条", Tag: rules.TextRead}
	const wrongDay = "当日投票不应继续进行的，请办理「中止投票」，由街道另定日期；已公布结果的，以实际投票日期为准"
	own := []procedure.Final{
		{
			Trigger: procedure.Trigger{Fields: []string{"community"}},
			Why:     "本办件已登记在该社区名下",
			Basis:   election.PlatformBasis("每个罢免办件仅对应一个社区"),
			Instead: election.WrongCase,
		},
		{
			Trigger: procedure.Trigger{Fields: []string{"people", "mode"}, Once: procedure.OnceEntered(Count.Name)},
			Why:     "居民已按公布的成员和方式投票",
			Basis:   basis,
			Instead: "尚未公布结果的，请联系运行监控人员终止本办件，再按正确内容重新登记罢免要求",
		},
		{
			Trigger: procedure.Trigger{Fields: []string{"day"}, Once: procedure.OnceEntered(Count.Name)},
			Why:     "投票已在公布的日期开始",
			Basis:   basis,
			Instead: wrongDay,
		},
		{
			Trigger: procedure.Trigger{Fields: []string{"next"}, Once: isRepeatedVoteOpen},
			Why:     "投票已在公布的日期开始",
			Basis:   basis,
			Instead: wrongDay,
		},
		{
			Trigger: procedure.Trigger{Fields: []string{"day", "next"}, Once: shortensNotice},
			Why:     "提前至该日期将无法及时通知居民",
			Basis:   procedure.Basis{Text: elections.LawCommittee + "第二十六条", Tag: rules.TextRead},
			Instead: "请在公布的日期投票，或更正为满足通知期限的日期",
		},
	}

	return procedure.CorrectionRules{
		Clerical:    []string{"seal"},
		Informative: []string{"seal"},
		Sections:    [][]string{{Check.Name, Defence.Name, Call.Name}},
		Consequences: []procedure.Consequence{
			committee.WarnOfCorrectedCount(),
			{
				Trigger: procedure.Trigger{Fields: []string{"people"}, Once: procedure.OncePassed(Defence.Name)},
				Rework:  &procedure.Rework{Stages: []string{Defence.Name}},
			},
		},
		Finals:  slices.Concat(own, election.BallotFinals(hooks)),
		Instead: "尚未公布结果的，请联系运行监控人员终止本办件，再按正确内容重新登记罢免要求",
	}
}

// isRepeatedVoteOpen reports whether the day of the repeated vote has come.
func isRepeatedVoteOpen(p procedure.Progress) bool {
	f, _ := Parse(p.Form) // it is stored
	return !f.Next.IsZero() && !f.Next.After(p.Today)
}

// shortensNotice reports whether the correction brings a vote forward to a day that leaves less than the
// period of notice.
func shortensNotice(p procedure.Progress) bool {
	was, _ := Parse(p.Form) // it is stored
	is, err := Parse(p.Corrected)
	first := p.Today.AddDays(int(p.Pinned.Figures["meeting_notice"]))
	isTooEarly := func(announced, corrected calendar.Date) bool {
		return corrected.Before(announced) && corrected.Before(first)
	}
	return err == nil && (isTooEarly(was.Day, is.Day) || isTooEarly(was.Next, is.Next))
}

// redraftNotice returns the published notice as it reads with these facts. Only the notices that call a vote quote any.
func (f Facts) redraftNotice(notice procedure.Posted) procedure.Posted {
	if notice.What != NoticeVote && notice.What != NoticeMoved && notice.What != NoticeAgain {
		return notice
	}
	return f.Notice(notice.What, "", false)
}
