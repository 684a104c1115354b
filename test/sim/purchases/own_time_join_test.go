package purchases

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

func TestLateness_ListsWhoGetsAJoinedReportBack(t *testing.T) {
	for name, route := range map[string]struct {
		days     int
		answer   string // to the lead case
		isListed bool
	}{
		"refused a week later":  {7, "refuse", true},
		"refused at once":       {0, "refuse", false},
		"revised a week later":  {7, "revise", true},
		"assigned a week later": {7, "assign_street", false},
	} {
		t.Run(name, func(t *testing.T) {
			playSmall(t, func(s scriptedSmall) {
				community := s.w.Communities[0].Code
				lead, hotline := fileAndPassUp(s.w, "其他", "dispatch")
				s.w.Advance(s.w.Now().Add(time.Minute))

				c := sim.MustFile(hotline, lead.Case.Kind, sim.Object{
					"topic":     "其他",
					"what":      "没有人管。",
					"community": community,
					"place":     "服务站",
				})

				for !c.At("dispatch") {
					answerAsHolder(c, sim.Object{"answer": "up"})
				}
				answerAsHolder(c, sim.Object{"answer": "join", "join": lead.Number})
				s.w.Advance(s.w.Now().AddDate(0, 0, route.days))

				answer := sim.Object{"answer": route.answer}
				switch route.answer {
				case "revise":
					answer["form"] = sim.Object{"topic": "垃圾、卫生", "community": community}
				case "assign_street":
					answer["target"] = sim.Object{"unit": s.w.StreetOf(community)}
				}

				answerAsHolder(lead, answer)
				require.Equal(t, route.isListed, isListedAs(c, "own_deadline"))
			})
		})
	}
}
