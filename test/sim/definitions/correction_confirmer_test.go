package definitions

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestAnApplicantIsCorrectedInTheHouseholdAndInTheLastDisplay(t *testing.T) {
	const card, otherCard, rightCard = "11010519491231002X", "110105194912310038", "110105194912310046"
	sim.Story(t, func(w *sim.World) {
		community := w.Communities[0].Code
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		c := sim.MustFile(director, publishBound(w, "subsistence"), sim.Object{
			"applicant": "王桂兰",
			"community": community,
			"card":      card,
			"phone":     "13900000001",
			"hardship":  "患病。",
			"hukou":     []string{director.Attach()},
			"mandate":   []string{director.Attach()},
			"household": []sim.Object{
				{"name": "王桂兰", "relation": "本人", "card": card, "income": 100_00},
				{"name": "丁一", "relation": "配偶", "card": otherCard, "income": 100_00},
			},
		})

		sim.SendAnswer(c, "intake", "accept", sim.Reply{}).Must()
		sim.SendAnswer(c, "means", procedure.Submit, sim.Reply{
			Form:   sim.Object{"standard": 800_00, "verified": 300_00},
			Attach: true,
		}).Must()
		sim.CorrectAndConfirm(c, sim.Object{"applicant": "王桂蓝", "card": rightCard})
		household := sim.RequireWords(t, fmt.Sprint(c.Form()["household"]), "王桂蓝", rightCard, "丁一", otherCard)
		require.NotContains(t, household, "王桂兰")
		require.Len(t, sim.NoticeTexts(c, "posted"), 2)
		require.Len(t, sim.PreviewCorrection(c, director, sim.Object{"applicant": "王桂岚"}).Notices, 1)
	})
}

func TestADayThatCanLapseTheCaseIsConfirmed(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		file := strings.Replace(requestOnReceipt, "from: received,", "from: received, lapses: 逾期失效,", 1)
		office := sim.AppointOnly(w, w.StreetOf(w.Communities[0].Code), procedure.StreetOffice)
		c := sim.MustFile(office, sim.PublishFile(t, w, file).Kind, sim.Object{"matter": "预算"})
		sim.SendAnswer(c, "intake", "done", sim.Reply{Form: sim.Object{"received": w.Today().String()}}).Must()
		sim.Correct(c, office, sim.Object{"received": w.Today().AddDays(-60).String()}).Must()
		require.True(t, c.Open())
		head := w.WhoMayAnswer(sim.OpenTask(c, procedure.ConfirmationStage).Holder)[0]
		require.Contains(t, sim.PendingCorrection(c, head).Follows.Findings[0].Message, "随即失效")
		sim.ConfirmCorrection(c)
		require.Equal(t, procedure.Lapsed, c.Case.State)
	})
}
