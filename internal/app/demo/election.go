package demo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/party"
	"gongzhi/internal/elections/programme"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// communityElection is a residents' committee election that the demo plays.
type communityElection struct {
	*player
	name, street, chair, organiser, witness string // name is the community's; the others are logins
	secretary, party                        string // the Party secretary's login; the number of the Party election
	form                                    election.Form
	mode                                    rules.ElectionMode
	voters                                  int64
	// how many of those on the roll are listed as the representatives who vote; 0: all vote
	representatives int
	sheet           rules.CountSheet
	// seats other than the chair's and the deputy's
	members int64
	ballot  int // the number of the current ballot
	// another community that has one of this roll's voters
	guest string
	// one of its voters is on another roll at first
	sharesVoter      bool
	afterFirstBallot func(*communityElection) error // what the first ballot leads to
}

// Election plays a Party organisation's election, and then three residents' committee elections side by side. In 潮声
// all voters vote, and one seat needs a second ballot because exactly half is no majority. In 石榴巷 each household
// votes. In 灯塔 exactly two thirds of the representatives come, one too few, so they vote on another day. It returns
// an error for every unexpected result.
func Election(ctx context.Context, base string, out io.Writer) error {
	all := newPlayer(ctx, base, out)
	if err := all.playPartyElection(); err != nil {
		return errors.Join(append(all.mismatches, fmt.Errorf("槐荫社区党组织换届：%w", err))...)
	}

	races := sampleElections(all)
	if err := all.advanceTo("2026-09-23 09:00"); err != nil {
		return err
	}
	if err := fileProgrammes(all, races); err != nil {
		return err
	}

	err := playElections(all, races, []timedStep{
		{"2026-09-23 10:00", (*communityElection).startElection},
		{"2026-10-13 10:00", (*communityElection).organise},
		{"2026-10-28 10:00", (*communityElection).registerVoters},
		{"2026-10-30 10:00", (*communityElection).nominate},
		{"2026-11-02 10:00", (*communityElection).vetNominees},
		{"2026-11-03 09:00", (*communityElection).correctRoll},
		{"2026-11-03 10:00", (*communityElection).closeRollObjections},
		{"2026-11-16 10:00", (*communityElection).arrangeBallot},
		{"2026-11-20 20:00", (*communityElection).holdCandidatesMeeting},
		{"2026-11-22 20:00", (*communityElection).countBallot},
		{"2026-11-24 10:00", func(r *communityElection) error { return r.afterFirstBallot(r) }},
	})
	if err != nil {
		return errors.Join(append(all.mismatches, err)...)
	}

	err = playElections(all, races[:1], []timedStep{
		{"2026-11-29 20:00", (*communityElection).countBallot},
		{"2026-11-30 10:00", (*communityElection).certify},
	})
	if err != nil {
		return errors.Join(append(all.mismatches, err)...)
	}

	err = playElections(all, races[2:], []timedStep{
		{"2026-11-30 10:00", (*communityElection).arrangeStations},
		{"2026-12-06 20:00", (*communityElection).countBallot},
		{"2026-12-08 10:00", (*communityElection).certify},
	})
	return errors.Join(append(all.mismatches, err)...)
}

// timedStep is a step that every election takes at a moment.
type timedStep struct {
	moment string
	then   func(*communityElection) error
}

// playElections advances the clock to each step in turn, and runs the step for every election. It moves their
// mismatches to the player all.
func playElections(all *player, races []*communityElection, acts []timedStep) error {
	for _, act := range acts {
		if err := all.advanceTo(act.moment); err != nil {
			return fmt.Errorf("%s：%w", races[0].name, err)
		}
		for _, r := range races {
			if err := act.then(r); err != nil {
				return fmt.Errorf("%s：%w", r.name, err)
			}
			all.mismatches = append(all.mismatches, r.mismatches...)
			r.mismatches = nil
		}
	}
	return nil
}

func sampleElections(p *player) []*communityElection {
	day := calendar.Date{Year: 2026, Month: 11, Day: 22} // a Sunday
	secretaries := map[string]string{"0102": "sq0102.duan", "0201": "sq0201.pei", "0202": "sq0202.yin"}
	of := func(community, name, street, chair, organiser, witness string) *communityElection {
		own := *p
		return &communityElection{
			player:           &own,
			ballot:           1,
			members:          3,
			afterFirstBallot: (*communityElection).certify,
			name:             name,
			street:           street,
			chair:            chair,
			organiser:        organiser,
			witness:          witness,
			secretary:        secretaries[community],
			form: election.Form{
				Community: community,
				Term:      7,
				Day:       day,
				Chooser:   election.Representatives,
			},
		}
	}

	candidates := map[rules.Office][]string{
		rules.Chair: {"示例-沈安", "示例-韩平"}, rules.ViceChair: {"示例-丁原", "示例-白桦"},
		rules.Member: {"示例-苏兰", "示例-潘宁", "示例-葛成", "示例-范亮", "示例-卢和"},
	}

	votes := func(o rules.Office, n ...int64) rules.OfficeCount {
		c := rules.OfficeCount{Office: o}
		for i, votes := range n {
			c.Votes = append(c.Votes, rules.Votes{Name: candidates[o][i], For: votes})
		}
		return c
	}

	tide := of("0201", "潮声社区", "jd02.wei", "sq0201.xie", "sq0201.chi", "sq0201.luo")
	tide.mode = rules.AllVoters
	tide.voters = 2400
	tide.members = 4
	tide.afterFirstBallot = (*communityElection).arrangeSecondBallot

	tide.sheet = rules.CountSheet{
		Issued:   1510,
		Returned: 1500,
		Offices: []rules.OfficeCount{
			votes(rules.Chair, 1000, 450),
			votes(rules.ViceChair, 900, 500),
			votes(rules.Member, 1100, 900, 751, 750, 600),
		},
	}

	lane := of("0102", "石榴巷社区", "jd01.jin", "sq0102.jiang", "sq0102.liu", "sq0102.lu")
	lane.mode, lane.voters = rules.HouseholdReps, 1280
	lane.sheet = rules.CountSheet{
		Issued:   700,
		Returned: 641,
		Offices: []rules.OfficeCount{
			votes(rules.Chair, 400, 200),
			votes(rules.ViceChair, 350, 250),
			votes(rules.Member, 500, 450, 321, 320),
		},
	}

	light := of("0202", "灯塔社区", "jd02.wei", "sq0202.zou", "sq0202.deng", "sq0202.ding")
	light.mode = rules.ResidentReps
	light.voters, light.representatives = 180, 60
	light.afterFirstBallot = (*communityElection).postpone
	light.sheet = rules.CountSheet{
		Issued:   40,
		Returned: 40,
		Offices: []rules.OfficeCount{
			votes(rules.Chair, 28, 10),
			votes(rules.ViceChair, 25, 12),
			votes(rules.Member, 35, 30, 25, 20),
		},
	}

	tide.sharesVoter, light.sharesVoter = true, true
	return []*communityElection{tide, lane, light}
}

func (r *communityElection) submitForm(login, stage string) error {
	return r.answerWithBody(login, stage, procedure.Submit, map[string]any{"form": r.form})
}

// electionBoard is what the story reads of the page of an election.
type electionBoard struct {
	Line    []struct{ Key, Day string }
	Ballots []struct {
		N      int
		Result *struct{ Text string }
	}
}

func (r *communityElection) getElectionPage() (b electionBoard, err error) {
	err = r.get(r.organiser, "/elections/"+r.number, &b)
	return b, err
}

// fileProgrammes has each street file the programme that opens its communities' elections, and sets number and
// party in each of races.
func fileProgrammes(p *player, races []*communityElection) error {
	of := map[string][]*communityElection{}
	for _, r := range races {
		of[r.street] = append(of[r.street], r)
	}

	for _, street := range slices.Sorted(maps.Keys(of)) {
		first := of[street][0].form
		form := programme.Form{
			Term:       first.Term,
			Day:        first.Day,
			Chooser:    first.Chooser,
			Parts:      programme.Both,
			PartyTerm:  5,
			PartyDay:   first.Day.AddDays(-30),
			PartySeats: 5,
		}

		form.Communities = slicex.Map(of[street], func(r *communityElection) string { return r.form.Community })
		number, err := p.file(street, programme.Kind, form)
		if err != nil {
			return err
		}

		p.logf("%s部署 %d 个社区换届，编号 %s", personOf(street).Name, len(form.Communities), number)
		err = apiclient.WaitUntil(p.ctx, "各社区的办件", func() (bool, error) {
			var d struct {
				Family struct{ Children []record.Case } `json:"family"`
			}
			err := p.get(street, "/cases/"+number, &d)

			for _, child := range d.Family.Children {
				for _, r := range of[street] {
					switch {
					case !strings.HasPrefix(child.Title, r.name):
					case child.Kind == programme.Party:
						r.party = child.Number
					default:
						r.number = child.Number
					}
				}
			}

			return !slices.ContainsFunc(of[street], func(r *communityElection) bool {
				return r.number == "" || r.party == ""
			}), err
		})
		if err != nil {
			return err
		}
	}

	return nil
}

// startElection checks the election's schedule, declines the Party election, and publishes the audit.
func (r *communityElection) startElection() error {
	r.logf("%s：选举日定在 %s，编号 %s", r.name, r.form.Day, r.number)
	b, err := r.getElectionPage()
	if err != nil {
		return err
	}
	for _, d := range b.Line {
		if d.Key == election.Roll.Name {
			r.expect("选民名单由选举日倒排", d.Day, "2026-10-28")
		}
	}
	if err := r.declinePartyElection(); err != nil {
		return err
	}
	return r.answer(r.street, election.Audit.Name, procedure.Publish, "审计没有发现问题。")
}

// declinePartyElection has the secretary request the Party organisation's election and the street decline it, so that
// the residents' committee is elected without it.
func (r *communityElection) declinePartyElection() error {
	own := *r.player
	own.number = r.party
	form := party.Form{Community: r.form.Community, Term: 5, Day: r.form.Day.AddDays(-30), Seats: 5}
	err := own.answerWithBody(r.secretary, party.Request.Name, procedure.Submit, map[string]any{"form": form})
	if err != nil {
		return err
	}
	office := map[string]string{"jd01": "jd01.dang", "jd02": "jd02.zhu"}[r.street[:len("jd01")]]
	return own.answer(office, party.Reply.Name, procedure.Object, "党组织去年已经换届。")
}

// organise chooses the organisers, shows that fewer than five seats are refused, and adopts the election method.
func (r *communityElection) organise() error {
	if err := r.chooseOrganisers(); err != nil {
		return err
	}
	r.form.Mode = r.mode
	r.form.Chairs = 1
	r.form.Members = 3
	err := r.submitForm(r.organiser, election.Method.Name)
	r.expect("只设 4 个名额：被拦下", apiclient.IsRefusal(err, "election.seats"), true)
	return r.adoptMethod()
}

func (r *communityElection) chooseOrganisers() error {
	r.form.Organisers = []string{personOf(r.organiser).Name, "示例-苗一", "示例-苗二", "示例-苗三", "示例-苗四"}
	return r.submitForm(r.chair, election.Committee.Name)
}

func (r *communityElection) adoptMethod() error {
	r.form.Mode = r.mode
	r.form.Chairs = 1
	r.form.Vices = 1
	r.form.Members = r.members
	return r.submitForm(r.organiser, election.Method.Name)
}

func (r *communityElection) registerVoters() error {
	if err := r.uploadRoll(); err != nil {
		return err
	}

	r.form.Representatives = nil
	for n := range r.representatives {
		name, _ := inventResident(r.form.Community, 1+n) // correctRoll strikes off the first resident
		r.form.Representatives = append(r.form.Representatives, name)
	}
	r.form.Voters = cmp.Or(int64(r.representatives), r.voters)
	return r.submitForm(r.organiser, election.Roll.Name)
}

// nominate submits the people on r.sheet as the nominees.
func (r *communityElection) nominate() error {
	for _, o := range r.sheet.Offices {
		for i, v := range o.Votes {
			p := election.Person{Name: v.Name, Office: o.Office, Sex: "male", By: election.ByParty}
			if i == 0 {
				p.Sex = "female"
			}
			r.form.People = append(r.form.People, p)
		}
	}
	return r.submitForm(r.organiser, election.Nomination.Name)
}

func (r *communityElection) vetNominees() error {
	return r.answer(r.street, election.Vetting.Name, procedure.Agree, "")
}

// closeRollObjections settles a roll that had a voter in common with another. Any other roll settles by itself.
func (r *communityElection) closeRollObjections() error {
	if !r.sharesVoter {
		return nil
	}
	return r.answer(r.organiser, election.Objections.Name, procedure.Submit, "")
}

// arrangeBallot publishes the final candidates with the hours, the station and the staff.
func (r *communityElection) arrangeBallot() error {
	r.form.Hours, r.form.Stations = "8:00 至 18:00", []election.Station{
		{Name: "第一投票站", Place: r.name + "党群服务中心"},
	}
	r.form.Staff = []election.Staffer{
		{Name: personOf(r.witness).Name, Duty: election.Scrutineer},
		{Name: "示例-岑监", Duty: election.Scrutineer},
		{Name: "示例-苗二", Duty: election.Issuer},
		{Name: "示例-苗三", Duty: election.Counter},
		{Name: "示例-田写", Duty: election.WriterFor},
	}
	return r.submitForm(r.organiser, election.Final.Name)
}

// arrangeStations publishes the same arrangements for a new election day.
func (r *communityElection) arrangeStations() error {
	return r.submitForm(r.organiser, election.Place.Name)
}

func (r *communityElection) holdCandidatesMeeting() error {
	return r.answer(r.organiser, election.Meeting.Name, procedure.Submit,
		"晚 7 时在社区党群服务中心召开，居民提问 6 个，候选人都已回答。")
}

// countBallot has two users enter the count sheet separately, and the witness confirm the count. The first user enters
// a wrong number, and then corrects it.
func (r *communityElection) countBallot() error {
	// The ballot opens a moment before its task, and the last sheet can end only a task that is open.
	if _, err := r.waitForTask(r.organiser, election.Count.Name); err != nil {
		return err
	}

	for i, o := range r.sheet.Offices { // a ballot that names nobody is blank
		r.sheet.Offices[i].Blank = r.sheet.Returned
		for _, v := range o.Votes {
			r.sheet.Offices[i].Blank = max(r.sheet.Offices[i].Blank-v.For, 0)
		}
	}

	misread := r.sheet
	misread.Issued++
	for _, e := range []struct {
		login string
		sheet rules.CountSheet
		wrong int
	}{
		{login: r.organiser, sheet: misread, wrong: 0},
		{login: r.witness, sheet: r.sheet, wrong: 1},
		{login: r.organiser, sheet: r.sheet, wrong: 0},
	} {
		name := personOf(e.login).Name
		var sheet struct {
			Agreed      bool
			Differences []struct{ What string }
		}
		body := map[string]any{"station": r.form.Stations[0].Name, "count": e.sheet}
		err := r.post(e.login, fmt.Sprintf("/elections/%s/ballots/%d/sheets", r.number, r.ballot), body, &sheet)
		if err != nil {
			return fmt.Errorf("%s 录入计票单：%w", name, err)
		}
		r.expect(name+"录入计票单，两人不一致的数字", len(sheet.Differences), e.wrong)
	}

	if err := r.answer(r.witness, election.Witnessing.Name, procedure.Agree, ""); err != nil {
		return err
	}
	b, err := r.getElectionPage()
	if err != nil {
		return err
	}

	r.logf("%s：%s", r.name, b.Ballots[r.ballot-1].Result.Text)
	return nil
}

// arrangeSecondBallot schedules a second ballot 7 days after election day, and prepares its count sheet for two
// unelected candidates.
func (r *communityElection) arrangeSecondBallot() error {
	r.form.Next = r.form.Day.AddDays(7)
	if err := r.submitForm(r.organiser, election.Arrange.Name); err != nil {
		return err
	}
	r.ballot++
	r.sheet = rules.CountSheet{
		Issued:   1210,
		Returned: 1205,
		Offices: []rules.OfficeCount{
			{Office: rules.Member, Votes: []rules.Votes{{Name: "示例-范亮", For: 700}, {Name: "示例-卢和", For: 480}}},
		},
	}
	return nil
}

// postpone has the street move the election 14 days on after a missed quorum, and prepares a count sheet that
// meets the quorum.
func (r *communityElection) postpone() error {
	r.form.Day = r.form.Day.AddDays(14)
	if err := r.submitForm(r.street, election.NewDay.Name); err != nil {
		return err
	}
	r.ballot++
	r.sheet.Issued, r.sheet.Returned = 41, 41
	return nil
}

// certify has the street approve the result, and checks the case's result. The handover and the supervisors are entered
// by the director if he has stood again, and otherwise by the street, since the case has no clerk.
func (r *communityElection) certify() error {
	if err := r.answer(r.street, election.Review.Name, procedure.Agree, ""); err != nil {
		return err
	}

	login := r.street
	if slices.ContainsFunc(r.form.People, func(p election.Person) bool { return p.Name == personOf(r.chair).Name }) {
		login = r.chair
	}
	if err := r.answer(login, election.Handover.Name, procedure.Submit, ""); err != nil {
		return err
	}

	r.form.Supervisors = []string{personOf(r.witness).Name, "示例-许监", "示例-何监"}
	if err := r.submitForm(login, election.Leaders.Name); err != nil {
		return err
	}
	return r.expectResult(r.name, fmt.Sprintf("新一届居民委员会已产生：应选 %d 人，当选 %[1]d 人", 2+r.members))
}
