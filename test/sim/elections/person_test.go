package elections

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules/identity"
	"gongzhi/test/filetest"
	"gongzhi/test/sim"
)

// withheldNote is a part of the note on a paper whose private columns are blank.
const withheldNote = "打印人无权查看"

// cardOnRoll returns the identity number of the i-th of the ScriptedNames.
func cardOnRoll(i int) string {
	return identity.NewCard("990101", calendar.Date{Year: 1970 + i, Month: 3, Day: 8}, 2*i+1)
}

// publishRollWithCards imports and publishes the first seven of the ScriptedNames.
func publishRollWithCards(e *ScriptedElection) {
	e.To("2026-10-28")
	table := "姓名,身份证号,居民小组,房号,类别,学历\n"
	for i, name := range ScriptedNames[:7] {
		table += fmt.Sprintf("%s,%s,1组,%d-101,本地户籍,本科\n", name, cardOnRoll(i), i+1)
	}
	file := sim.File{Field: "file", Name: "选民.csv", Content: []byte(table)}
	e.Organiser.Upload("/elections/"+e.Number+"/roll", map[string]string{"accept": "true"}, file).Must()
	e.Submit("roll", sim.Object{"voters": 7})
}

func TestAPersonIsTypedOnce_AndOnlyReadersSeeBirthAndNumber(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		clerk := withoutCommitteePost(e, "社甲")[0]
		fileWithClerks(e, "社甲")
		chooseCommitteeAs(e, clerk)
		publishRollWithCards(e)

		const typedCard, typedBirth = "990101198811200020", "1969-07"
		people, form := ScriptedPeople(ScriptedNames...), e.Form()
		form["people"] = people
		form["particulars"] = []sim.Object{
			{"name": "委戊", "card": "990101198811200021"},
			{"name": "主甲", "card": cardOnRoll(1)},
		}
		sim.RequireWords(t, string(checkOf(e.Case, "nomination", clerk, form)().Must().Body),
			"委戊的身份证号校验未通过", "主甲的身份证号与选民名单不符", "全部人选的政治面貌",
			`"field":"people.1.born","message":"取自选民名单"`, "社区党组织提名的人数多于应选名额")

		const typedHukou = `"hukou":"elsewhere"`
		people[1]["born"], people[1]["hukou"] = typedBirth, "elsewhere"
		e.Submit("nomination", sim.Object{
			"people":      people,
			"particulars": []sim.Object{{"name": "委戊", "card": typedCard}},
		})
		e.To("2026-11-03")
		for _, reader := range []*sim.Actor{clerk, e.Street, e.W.Auditor} {
			sim.RequireWords(t, string(reader.Get("/cases/"+e.Number).Must().Body), typedCard, typedBirth, typedHukou)
			paper := sim.ReadPaper(t, reader, e.Case, "election.vetting", "主甲 | 男 | 1970年3月", "本科",
				"委戊 | 女 | 1988年11月 | "+typedCard)
			require.NotContains(t, paper, cardOnRoll(0), "the roll keeps no whole number")
		}
		e.Vet()

		require.NotContains(t, sim.ReadPaper(t, e.Witness, e.Case, "election.vetting", "委戊", withheldNote), typedCard)
		other := e.W.Appoint(ScriptedCommunity, procedure.GridWorker)
		require.False(t, other.Get("/documents/election.vetting/docx?case="+e.Number).OK())
		for _, path := range []string{"/cases/%s", "/cases/%s/events", "/elections/%s/choices"} {
			path = fmt.Sprintf(path, e.Number)
			require.NotContains(t, string(e.Witness.Get(path).Must().Body), typedCard, path)
			require.NotRegexp(t, typedCard+"|"+typedBirth+"|"+typedHukou, string(other.Get(path).Must().Body), path)
		}
		require.NotEmpty(t, sim.ExportedText(t, e.Case, clerk, sim.Object{}))
		blackedOut := sim.ExportedText(t, e.Case, e.W.Auditor, sim.Object{"black_out": true})
		require.NotRegexp(t, typedCard+"|"+typedBirth+"|elsewhere", blackedOut)

		secretary := e.W.Appoint(ScriptedCommunity, procedure.PartySecretary)
		party := sim.MustFile(secretary, "party", sim.Object{"term": 5, "day": "2026-12-20", "seats": 3})
		sim.SendAnswer(party, "reply", procedure.Agree, sim.Reply{Form: sim.Object{}}).Must()
		candidates := sim.Object{"people": []string{"主甲", "委甲", "委戊", "李四"}}
		asked := string(checkOf(party, "recommend", secretary, candidates)().Must().Body)
		require.Contains(t, asked, "未填写身份证号")
		require.Contains(t, asked, `"field":"particulars.2.card","message":"取自居委会选举"`)
		require.NotContains(t, asked, `"field":"particulars.3.card"`)
		require.NotRegexp(t, `委戊[^"]*未填写身份证号`, asked)
		sim.SendAnswer(party, "recommend", procedure.Submit, sim.Reply{By: secretary, Form: candidates}).Must()
		require.NotContains(t, string(secretary.Get("/cases/"+e.Number).Must().Body), typedCard)
		paper := sim.ReadPaper(t, secretary, party, "party.vetting", "1970年3月", "本科", "委戊的身份证号登记在")
		require.NotRegexp(t, typedCard+"|1988年11月", paper)
		whole := sim.ReadPaper(t, e.W.Auditor, party, "party.vetting", typedCard, "1988年11月")
		require.NotContains(t, whole, withheldNote)
		require.NotRegexp(t, typedCard+"|1970年3月", sim.ReadPaper(t, other, party, "party.vetting", "主甲", withheldNote))
	})
}

func TestTheLastClerkPrintsTheWholeFilingForm_AndOthersAreToldWhatIsWithheld(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		workers := withoutCommitteePost(e, "社甲", "社乙")
		fileWithClerks(e, "社乙")
		chooseCommitteeAs(e, workers[1])
		e.To("2026-10-28")
		e.ImportGroupedRoll()
		e.Submit("roll", sim.Object{"voters": GroupedVoters})
		people := ScriptedPeople(ScriptedNames...)
		people[0]["born"] = "1969-07"
		e.Submit("nomination", sim.Object{
			"people":      people,
			"particulars": []sim.Object{{"name": "委戊", "card": "990101198811200020"}},
		})
		e.To("2026-11-03")
		e.Vet()
		e.To("2026-11-16")
		e.Submit("final", GroupedArrangements())
		e.Submit("candidates_meeting", nil)
		e.To("2026-11-22")
		e.ClosePolls()
		for _, station := range []string{"一站", "二站"} {
			e.Sheet(station, 100, 100, EvenVotes(90, FiveWinners...))
		}
		e.Confirm()

		checkReaders := func() {
			require.NotContains(t, sim.ReadPaper(t, workers[1], e.Case, "election.filing", "1969年7月"), withheldNote)
			require.NotContains(t, sim.ReadPaper(t, workers[0], e.Case, "election.filing", withheldNote), "1969年7月")

			const bornByCard = "1988年11月"
			sim.ReadPaper(t, workers[1], e.Case, "election.filing", bornByCard)
			require.NotContains(t, sim.ReadPaper(t, e.Witness, e.Case, "election.filing", "委戊"), bornByCard)

			require.Regexp(t, "1969年7月.*"+bornByCard, readRoster(t, workers[1]))
			require.NotRegexp(t, "1969年7月|"+bornByCard, readRoster(t, workers[0]))
			require.Contains(t, readRoster(t, workers[0]), "出生年月")
			require.Contains(t, readRoster(t, e.Witness), "1969年7月")
			require.NotContains(t, readRoster(t, e.Witness), bornByCard)
		}
		checkReaders()

		e.takeOffice(workers[1])
		require.Empty(t, e.OpenStages())
		checkReaders()
		require.False(t, workers[1].Get("/elections/"+e.Number+"/roll/voters").OK(), "the roll is closed to her")
	})
}

// readRoster returns the members' rows of the roster of both committees as one text.
func readRoster(t *testing.T, by *sim.Actor) string {
	book := filetest.OpenWorkbook(t, by.Get("/committees.xlsx").Must().Body)
	return fmt.Sprint(filetest.Rows(t, book, "两委花名册")[1:])
}

func TestTheRollsTaskWarnsOfAVoterOnTwoRolls(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		other := e.W.CommunitiesOf(e.W.StreetOf(ScriptedCommunity))[1]
		next := *e
		next.Director = e.W.Actor(other.Code, procedure.CommunityDirector)
		next.Organiser = e.W.Appoint(other.Code, procedure.ElectionCommittee)
		form := sim.Object{"community": other.Code, "term": 7, "day": "2026-11-22", "chooser": "representatives"}
		next.File("election", form)
		next.UntilMethod()
		next.Method()
		e.UntilNominationOnRoll("李明")
		warnings := func() string { return fmt.Sprint(sim.TaskAs(next.Case, next.Organiser, "roll").Brief.Findings) }
		require.NotContains(t, warnings(), "electorate.twice")

		next.ImportRoll("李明")
		require.Contains(t, warnings(), "electorate.twice")
		require.NotContains(t, warnings(), "李明")
	})
}
