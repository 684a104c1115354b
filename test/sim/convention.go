package sim

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

// conventionModel drives 居民公约修订.
func conventionModel() Model {
	return Model{Name: "convention", Kinds: []procedure.Kind{"convention"}, Weight: 1, File: fileConvention, Drive: driveConvention}
}

var conventionBodies = []string{"residents", "households", "representatives"}

func fileConvention(w *World) {
	_, r := w.File(w.Actor(Pick(w, w.Communities).Code, procedure.CommunityDirector), "convention",
		Object{"title": "居民公约", "why": "补上养犬的约定。", "text": "一、遛狗牵绳。", "body": Pick(w, conventionBodies)})
	r.Must()
}

func driveConvention(c *Case) Driver {
	w := c.W
	return Driver{
		Judges:  func(stage string) bool { return stage == "filing" },
		Reviews: map[string]string{"study": "", "filing": ""},
		Answer: func(t *Turn) {
			switch t.Task.Stage {
			case "study":
				if w.Chance(6) {
					t.Answer = procedure.Object
				}
			case "draft":
				t.Form["body"], t.Form["text"] = Pick(w, conventionBodies), "一、遛狗牵绳。\n二、电动自行车不进楼道。"
			case "filing":
				if w.Chance(25) {
					t.Answer = "correct"
				}
			case "assembly":
				eligible := 6 * w.Between(5, 40)
				present := eligible - w.Between(0, 5)
				if w.Upset(50) { // at a threshold
					present = Pick(w, []int{eligible / 2, eligible * 2 / 3}) + w.Between(-1, 1)
				}
				yes := Pick(w, []int{present, present - 2, present/2 + 1, present / 2})
				t.Form["held"], t.Form["eligible"], t.Form["present"], t.Form["yes"] = w.Today().String(), eligible, present, yes
				if t.Doubtful = w.Upset(30); t.Doubtful {
					field := Pick(w, []string{"held", "yes", "text"})
					t.Form[field] = Object{"held": w.Today().AddDays(Pick(w, []int{-400, -31, 1})).String(), "yes": present + 1, "text": "一、罚款五百元。"}[field]
				}
			}
		},
		Check: func() { checkConvention(c) },
	}
}

// checkConvention: what is published was adopted by a meeting with a quorum, ten days after its notice, in the wording of the last draft, and
// was filed with the street (城市居民委员会组织法 arts. 26, 27, 29).
func checkConvention(c *Case) {
	type meeting struct {
		Text, Body             string
		Held                   calendar.Date
		Eligible, Present, Yes int
	}
	var draft, met meeting
	var called time.Time
	filed := false
	for _, e := range c.Events {
		var p struct{ Stage, Answer, What string }
		c.Decode(e.Data, &p)
		switch answered := e.Type == procedure.TaskAnswered; {
		case e.Type == procedure.NoticePosted && p.What == "notice" && e.Actor.System():
			called = e.At
		case e.Type == procedure.StageEntered && p.Stage == "assembly" && e.At.Before(calendar.DateOf(called).AddDays(10).Start()):
			c.Failf("convention.notice", "the meeting is asked for less than ten days after its notice")
		case answered && p.Stage == "draft" && len(e.Fields) > 0:
			c.Decode(e.Fields, &draft)
			met, filed = meeting{}, false
		case answered && p.Stage == "assembly" && len(e.Fields) > 0:
			met = meeting{}
			if c.Decode(e.Fields, &met); met.Held.Before(calendar.DateOf(called)) {
				c.Failf("convention.held", "the meeting of %s was called on %s", met.Held, calendar.DateOf(called))
			}
		case e.Type == procedure.StageLeft && p.Stage == "filing":
			filed = p.Answer == "accept"
		case e.Type == procedure.NoticePosted && p.What == "display":
			quorum := 2*met.Present > met.Eligible
			if met.Body == "representatives" {
				quorum = 3*met.Present >= 2*met.Eligible
			}
			if !quorum || 2*met.Yes <= met.Present || met.Yes > met.Present || met.Text != draft.Text || !filed {
				c.Failf("convention.unadopted", "published after the meeting %+v on the draft %q; filed: %t", met, draft.Text, filed)
			}
		}
	}
}
