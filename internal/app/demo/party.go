package demo

import (
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/elections/party"
	"gongzhi/internal/procedure"
	"gongzhi/rules/identity"
)

// playPartyElection plays the election of 槐荫社区's Party organisation. 37 of 46 members attend, just the quorum.
// A candidate with 24 votes is elected, one with 18 is not, and one with 23 only because the street accepts a
// majority of those present.
func (p *player) playPartyElection() (err error) {
	const secretary, office = "sq0101.jing", "jd01.dang"
	departments := map[string]string{"XW-ZZB": "zzb.he", "XW-JW": "jw.cao"}
	if err := p.advanceTo("2026-09-07 09:30"); err != nil {
		return err
	}
	form := party.Form{
		Term:  5,
		Day:   calendar.Date{Year: 2026, Month: 9, Day: 16},
		Seats: 5,
	}
	if p.number, err = p.file(secretary, party.Kind, form); err != nil {
		return err
	}
	p.logf("槐荫社区党组织（%s）请示换届，编号 %s", personOf(secretary).Name, p.number)
	fill := func(login, stage string, answer procedure.Answer) error {
		return p.answerWithBody(login, stage, answer, map[string]any{"form": form})
	}

	form.Departments = []string{"XW-ZZB", "XW-JW"}
	if err := fill(office, party.Reply.Name, procedure.Agree); err != nil {
		return err
	}
	form.People = []string{"示例-丁一", "示例-王槐", "示例-田荫", "示例-江岸", "示例-何苗", "示例-徐立"}
	for i, name := range form.People {
		card := identity.NewCard("999999", calendar.Date{Year: 1970 + 3*i, Month: 5, Day: 12}, 101+i)
		form.Particulars = append(form.Particulars, party.Particulars{
			Name:   name,
			Card:   card,
			Joined: fmt.Sprintf("%d年7月", 1998+3*i),
			Post:   "社区工作者",
		})
	}
	if err := fill(secretary, party.Recommend.Name, procedure.Submit); err != nil {
		return err
	}
	for _, unit := range form.Departments {
		if err := p.answer(departments[unit], party.Vetting.Name, procedure.Agree, ""); err != nil {
			return err
		}
	}
	if err := p.answer(office, party.Approve.Name, procedure.Agree, ""); err != nil {
		return err
	}

	if err := p.advanceTo("2026-09-16 10:00"); err != nil { // the names have been on display for 5 working days
		return err
	}
	form.Meeting = party.Meeting{Held: form.Day, Due: 46, Present: 37, Issued: 37, Returned: 37}
	for i, votes := range []int64{36, 33, 30, 24, 23, 18} {
		form.Votes = append(form.Votes, party.Vote{Name: form.People[i], For: new(votes)})
	}
	if err := p.answerWithFile(
		secretary, party.Assembly.Name, procedure.Submit, "党员大会计票单.pdf", "", form,
	); err != nil {
		return err
	}
	second := map[string]any{"form": map[string]any{"second": form.ListFigures(party.Recheck.Name)}}
	if err := p.answerWithBody(office, party.Recheck.Name, procedure.Agree, second); err != nil {
		return err
	}
	if err := p.answer(office, party.Base.Name, procedure.Agree, "到会 37 人，得 23 票，过到会的半数。"); err != nil {
		return err
	}
	form.Secretary = form.People[0]
	if err := p.answerWithFile(
		secretary, party.Session.Name, procedure.Submit, "委员会第一次会议记录.pdf", "", form,
	); err != nil {
		return err
	}
	return runSteps(
		p.answerStep(party.Approval.Name, procedure.Agree, "", office),
		func() error {
			return p.expectResult("槐荫社区党组织", "新一届党组织已产生：应选 5 人，当选 5 人")
		})
}
