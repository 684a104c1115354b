package definitions

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules/identity"
	"gongzhi/test/sim"
)

// recordPairing files a pairing, and has the street record its agreement.
func recordPairing(w *sim.World, signed calendar.Date, term string) *sim.Case {
	kind, community := publishBound(w, "pairing"), w.Communities[0].Code
	w.Actor(w.StreetOf(community), procedure.StreetParty)
	c := sim.MustFile(w.Actor(community, procedure.PartySecretary), kind, sim.Object{
		"partner":   "示例中学",
		"sort":      "事业单位",
		"community": community,
		"needs":     "场地",
		"offers":    "操场",
	})

	sim.AgreeAt(c, "match")
	signAgreement(c, signed, term)
	return c
}

func signAgreement(c *sim.Case, signed calendar.Date, term string) {
	form := sim.WholeForm(c, sim.Object{"goals": "开放操场", "owner": "副书记", "term": term, "signed": signed.String()})
	sim.SendAnswer(c, "agreement", procedure.Submit, sim.Reply{Form: form, Attach: true}).Must()
	sim.AgreeAt(c, "record")
}

// rowState returns the state that a case has last written into a register.
func rowState(c *sim.Case) string {
	rows := sim.EventsOf[procedure.Registered](c, procedure.RegisterEntered)
	return rows[len(rows)-1].Value.State
}

func TestAPairingThatIsEnteredLateEndsWithItsAgreement(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		signed := w.Today().AddMonths(-9)
		c := recordPairing(w, signed, "1 年")
		require.ElementsMatch(t, []string{"plan", "activities"}, sim.OpenStageNames(c))
		require.True(t, sim.OpenTask(c, "activities").Due.After(w.Now()))
		checkHalf := func() {
			sim.SendAnswer(c, "activities", "report", sim.Reply{Opinion: "办了暑托班。"}).Must()
			sim.SendAnswer(c, "check", "keep", sim.Reply{}).Must()
		}
		sim.SendAnswer(c, "plan", procedure.Submit, sim.Reply{Attach: true}).Must()
		checkHalf()

		w.Advance(signed.AddMonths(12).AddDays(-1).Start())
		require.Equal(t, "结对中", rowState(c))
		require.Empty(t, sim.OpenStageNames(c))

		w.Advance(signed.AddMonths(12).AddDays(2).Start())
		require.Equal(t, "已到期", rowState(c))
		checkHalf()
		sim.SendAnswer(c, "of_partner", "satisfied", sim.Reply{}).Must()
		sim.SendAnswer(c, "of_community", "satisfied", sim.Reply{}).Must()
		sim.SendAnswer(c, "renewal", "renew", sim.Reply{}).Must()
		signAgreement(c, w.Today(), "2 年")
		require.Equal(t, "结对中", rowState(c))
		require.Equal(t, []string{"plan"}, sim.OpenStageNames(c))
	})
}

func TestAPairingThatIsEnteredAfterItsTermOnlyAsksAboutTheRenewal(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c := recordPairing(w, w.Today().AddMonths(-26), "2 年")
		require.Equal(t, "已到期", rowState(c))
		require.Equal(t, []string{"late_renewal"}, sim.OpenStageNames(c))
	})
}

func TestATransferIssuesANumberedLetterThatFollowsACorrection(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, community := publishBound(w, "transfer"), w.Communities[0].Code
		party := sim.AppointOnly(w, w.StreetOf(community), procedure.StreetParty)
		secretary := sim.AppointOnly(w, community, procedure.PartySecretary)
		card := identity.NewCard("990101", w.Today().AddMonths(-12*35-1), 2)
		c := sim.MustFile(secretary, kind, sim.Object{
			"member":      "丁一",
			"card":        card,
			"sex":         "女",
			"ethnicity":   "回族",
			"standing":    "预备党员",
			"phone":       "13900000000",
			"reason":      "工作变动",
			"where":       "区外或者单位的党组织",
			"destination": "示例公司党委",
			"dues":        "2026年12月",
		})
		require.Equal(t, "丁一同志转往示例公司党委", c.OpenTasks()[0].CaseTitle)

		sim.AgreeAt(c, "review")
		sim.SendAnswer(c, "issue", "outside", sim.Reply{}).Must()
		const title = "党员组织关系介绍信"
		sim.RequireWords(t, relief{World: w}.letters(party)[title], c.Number+"-1", "丁一同志", "2026年12月",
			"中共预备党员，女，35 岁，回族", card)
		sim.RequireWords(t, relief{World: w}.letters(party)[title+"回执联"], c.Number, "丁一同志", "接收党组织（盖章）")

		sim.Correct(c, secretary, sim.Object{"member": "丁壹"}).Must()
		if c.At(procedure.ConfirmationStage) {
			sim.ConfirmCorrection(c)
		}
		letters := relief{World: w}.letters(party)
		sim.RequireWords(t, letters[title], c.Number+"-3", "丁壹同志")
		sim.RequireWords(t, letters[title+"回执联"], "丁壹同志")
		sim.RequireWords(t, letters[title+"（已被替换）"], "丁一同志")
	})
}

func TestADefaultLetterToAResidentSaysWhomItIsAbout(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		file := stepsHead + "public: true\n" + stepsReview + "  - {name: over, end: {state: completed, text: 已办好, letter: {}}}\n"
		file = strings.Replace(file, "format: 2", "format: 6", 1)
		file = strings.Replace(file, "label: 受理}", "label: 受理, means: consent}", 1)
		community := w.Communities[0].Code
		office := sim.AppointOnly(w, w.StreetOf(community), procedure.StreetOffice)
		c := FileOnline(w, sim.PublishFile(t, w, file).Kind, sim.Object{"matter": "丁一的助学金", "community": community})
		sim.SendAnswer(c, "review", "done", sim.Reply{}).Must()
		sim.RequireWords(t, relief{World: w}.letters(office)["办理结果通知书"], "丁一的助学金」")
	})
}
