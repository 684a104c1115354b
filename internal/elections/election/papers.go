package election

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file builds an election's public notices from the templates in set.go. Each kind of notice has a code, which
// the functions call "what".

// openSeatsTitle is the title of NoticeAgain if the ballot is for open seats.
const openSeatsTitle = "另行选举公告"

// Notice returns the notice with the code what, and panics if there is none. For NoticeResult, see NoticeAfterCount.
func (f Facts) Notice(what string) procedure.Posted {
	return f.NoticeAfterCount(what, procedure.Counted{})
}

// NoticeAfterCount is like Notice, for the notices that follow the counting of votes. The notice of the result also
// stores the count as structured data.
func (f Facts) NoticeAfterCount(what string, counted procedure.Counted) procedure.Posted {
	set := f.noticeTemplates()
	p := set[slices.IndexFunc(set, func(p noticeTemplate) bool { return p.What == what })]
	if what == NoticeNewDay && f.OrganisersMoved {
		p.By = "committee"
	}
	if what == NoticeAgain && f.FillsOpenSeats {
		p.Title, p.Text = openSeatsTitle, strings.Replace(p.Text, "再次投票", "另行选举", 1)
	}

	no, filled := f.noticeNumber(p), f.fillPlaceholders(p.Text, f.resultText(counted))
	posted := procedure.Posted{
		What:       what,
		Title:      f.Title + "：" + p.Title,
		Series:     f.Title + "公告",
		No:         no,
		Subject:    p.Title,
		Signed:     f.issuer(p.By),
		Text:       filled.Text,
		Missing:    filled.Missing,
		Objections: f.objectionDeadline(what),
		Local:      p.Local,
	}

	if no != "" {
		posted.Title = fmt.Sprintf("%s第 %s 号：%s", posted.Series, no, p.Title)
	}
	if what == NoticeResult && f.Reworded {
		return posted.WithFacts(counted)
	}
	if what == NoticeNewDay && f.Moved != nil {
		return posted.WithBody(posted.Blocks(), f.Moved.body())
	}

	return posted
}

// AmendmentNotice returns the notice of CorrectRoll, AddMobileVoters, ChangeOrganisers or Disqualify, and false
// for any other stage.
func (f Facts) AmendmentNotice(stage string) (procedure.Posted, bool) {
	switch stage {
	case CorrectRoll.Name:
		notice := f.Heading().organisersNotice(NoticeRollChanged, "选民名单补充更正公告",
			fmt.Sprintf("经核实，选民名单有更正，更正后%s共 %d 人。", f.nameVoters(), f.Voters))
		notice.Local = true
		return notice, true
	case AddMobileVoters.Name:
		return f.mobileSupplement(), true
	case ChangeOrganisers.Name:
		return f.Heading().organisersNotice(NoticeOrganisers, "选举委员会成员变动公告",
			"居民选举委员会的成员变动如下，现有成员的第一位为主任："), true
	case Disqualify.Name:
		return f.disqualificationNotice(), true
	}
	return procedure.Posted{}, false
}

// redraftNotice returns the published notice as it reads with these facts. If they do not call for it, its
// text withdraws it.
func (f Facts) redraftNotice(notice procedure.Posted) procedure.Posted {
	if notice.What == NoticeMobileAdded {
		return f.mobileSupplement()
	}
	if notice.What == NoticeRollChanged {
		drafted, _ := f.AmendmentNotice(CorrectRoll.Name)
		return drafted
	}

	set := f.noticeTemplates()
	i := slices.IndexFunc(set, func(p noticeTemplate) bool { return p.What == notice.What })
	if i < 0 { // a decision, which quotes only the title
		if notice.Subject != "" {
			notice.Title = f.Title + "：" + notice.Subject
		}
		return notice
	}

	if notice.What == NoticeDay && f.Repeat != nil {
		return f.RepeatNotice()
	}

	// A correction does not change which kind of ballot was announced.
	f.FillsOpenSeats = notice.Subject == openSeatsTitle

	var counted procedure.Counted // the figures of a result stay as published
	isRecorded := json.Unmarshal(notice.Facts, &counted) == nil
	drafted := f.NoticeAfterCount(notice.What, counted)
	if notice.What == NoticeResult && !isRecorded {
		drafted.Text, drafted.Facts = f.redraftFormerResult(notice.Text), nil
	}
	if holds := noticeConditions[set[i].If].holds; holds != nil && !holds(f) {
		drafted.Text = "本公告不再适用。"
	}

	return drafted
}

// issuer returns the name of the body that signs a notice. by is "street", "outgoing" or "committee".
func (f Facts) issuer(by string) string {
	return map[string]string{
		"street":    f.Street + "换届选举工作指导小组",
		"outgoing":  f.Name + "居民委员会",
		"committee": f.Name + "居民选举委员会",
	}[by]
}

// objectionDeadline returns the last day for objections to the notice with the code what, or "" if that
// notice invites none.
func (f Facts) objectionDeadline(what string) string {
	if what == NoticeRoll {
		return f.Days["objection"].String()
	}
	return ""
}

// fillPlaceholders returns a notice with only Text and Missing set: the template text filled in from the
// facts and result.
func (f Facts) fillPlaceholders(text, result string) procedure.Posted {
	day := func(key string) string { return f.Days[key].Long() }
	corrected := ""
	if f.OnRoll > 0 {
		corrected = fmt.Sprintf("，更正后%s共 %d 人，按居民小组重新张贴", f.nameVoters(), f.OnRoll)
	}

	residence := "经常在本社区居住"
	if f.Residence > 0 {
		residence = fmt.Sprintf("在本社区居住 %d 个月以上", f.Residence)
	}

	values := map[string]string{
		"社区":     f.Name,
		"届":      formatNumber(f.Term),
		"选举日":    f.Day.Long(),
		"推选机构":   f.Chooser.Name(),
		"登记开始":   day("registration_from"),
		"登记截止":   day("registration_to"),
		"申诉截止":   day("objection"),
		"提名开始":   day("nomination_from"),
		"提名截止":   day("nomination_to"),
		"选举方式":   f.Mode.Label(),
		"名额":     f.formatSeats(),
		"选民":     formatNumber(f.Voters),
		"正式候选人日": day(Final.Name),
		"再次投票日":  f.Next.Long(),
		"投票结果":   result,
		"预选日":    day(Preselection.Name),
		"居民代表":   formatNumber(f.Delegates),
		"代表来源":   f.nameListedRepresentatives(),
		"代表人数":   formatHeadcountWithWomen(f.Chosen, f.Women),
		"流动票箱":   formatNumber(int64(f.Mobile)),
		"居住条件":   residence,
	}

	values["会期"], values["会场"] = "决定", "时间和地点如下："
	if f.Has(MeetingNoticeWithoutPlace) {
		values["会期"], values["会场"] = "定于"+day(Committee.Name)+"前后", "具体时间、地点见现场通知。"
	}
	overmarked, twice := "该职务部分无效，其他职务照常计票", ""
	if f.OvermarkVoidsAll {
		overmarked = "整张选票无效"
	}
	if f.DualVoidsAll {
		twice = "将同一人选为两个职务的，整张选票无效。"
	}

	formerDay := ""
	if f.Moved != nil {
		formerDay = "由" + f.Moved.From.Long()
	}

	// These placeholders are optional clauses. They are replaced first, because an empty one is not a missing value.
	clauses := strings.NewReplacer("{更正后}", corrected, "{投票人}", f.nameVoters(), "{多选}", overmarked, "{一人两职}", twice,
		"{原定}", formerDay)
	text = clauses.Replace(text)
	return procedure.Posted{Text: text}.Fill(func(name string) string { return values[name] })
}

// nameVoters returns the words that say whom a notice's number of voters counts, or "" if that is the whole roll.
func (f Facts) nameVoters() string {
	if f.Mode == rules.ResidentReps {
		return "参加投票的居民代表"
	}
	return ""
}

// nameListedRepresentatives says whether the listed representatives are newly chosen, or the sitting ones who vote.
func (f Facts) nameListedRepresentatives() string {
	if f.Mode == rules.ResidentReps && f.Delegates == 0 {
		return "本次选举由现任居民代表投票"
	}
	return "新一届居民代表已推选产生"
}

// formatSeats lists the seats by office: 主任 1 人、委员 4 人.
func (f Facts) formatSeats() string {
	offices := Form{Chairs: f.Chairs, Vices: f.Vices, Members: f.Members}.offices()
	if !f.Reworded || len(offices) == 0 {
		return fmt.Sprintf("主任 %d 人、副主任 %d 人、委员 %d 人", f.Chairs, f.Vices, f.Members)
	}
	return elections.FormatSeats(offices)
}

// resultText returns the opening of the notice of a ballot's result: what was voted on, the turnout, and whether the
// ballot is valid.
func (f Facts) resultText(c procedure.Counted) string {
	if !f.Reworded {
		return c.Text() + "。"
	}

	subject := fmt.Sprintf("%s第 %d 届居民委员会选举", f.Name, f.Term)
	if f.Partial {
		subject = f.Name + "居民委员会补选"
	}
	if c.Ballot > 1 {
		subject += fmt.Sprintf("第 %d 次投票", c.Ballot)
	}

	text := fmt.Sprintf("%s的结果公布如下。名单共 %d 人，发出选票 %d 张，收回 %d 张",
		subject, c.Voters, c.Issued, c.Returned)
	if c.State != rules.ElectionValid { // the body says why, and what follows
		return text + "。"
	}

	return text + fmt.Sprintf("，选举有效。应选 %d 人，当选 %d 人。", c.Seats, c.Filled)
}

func formatNumber(n int64) string { return strconv.FormatInt(n, 10) }

func formatHeadcountWithWomen(n int, women int64) string {
	if women == 0 {
		return fmt.Sprintf("%d 人", n)
	}
	return fmt.Sprintf("%d 人，其中妇女 %d 人", n, women)
}
