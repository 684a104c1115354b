package polls

import (
	"maps"

	"gongzhi/calendar"
	"gongzhi/internal/polls/convention"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// conventionModel drives 居民公约修订.
func conventionModel() sim.Model {
	return sim.Model{
		Name:   "convention",
		Kinds:  []procedure.Kind{"convention"},
		Weight: 1,
		File:   fileConvention,
		Drive:  driveConvention,
	}
}

var conventionBodies = []string{"residents", "households", "representatives"}

// assembly is a meeting on a convention, as it is registered.
type assembly struct {
	Text, Body             string
	Called                 calendar.Date `json:"called_on"`
	Held                   calendar.Date
	Eligible, Present, Yes int64
}

// tests applies the thresholds of 城市居民委员会组织法 arts. 27 and 29: more than half of the residents or households
// attend, or at least two thirds of the representatives, and more than half of those present agree.
func (a assembly) tests() voteTests {
	quorum := moreThanHalf
	if a.Body == "representatives" {
		quorum = atLeastTwoThirds
	}
	return voteTests{
		{
			Key:   consentHeads,
			Ratio: moreThanHalf,
			Left:  a.Yes,
			Right: a.Present,
			Met:   moreThanHalf.reached(a.Yes, a.Present),
		},
		{
			Key:   quorumHeads,
			Ratio: quorum,
			Left:  a.Present,
			Right: a.Eligible,
			Met:   quorum.reached(a.Present, a.Eligible),
		},
	}
}

// assemblyAim is the side of a threshold on which a meeting is drawn to land, with the other threshold met.
type assemblyAim struct{ body, threshold, side string }

// key is the aim's name in the coverage.
func (a assemblyAim) key() string {
	return "convention/threshold/" + a.body + "/" + a.threshold + "/" + a.side
}

func assemblyAims() (aims []assemblyAim) {
	for _, body := range conventionBodies {
		for _, threshold := range []string{quorumHeads, consentHeads} {
			for _, side := range thresholdSides {
				aims = append(aims, assemblyAim{body: body, threshold: threshold, side: side})
			}
		}
	}
	return aims
}

// drawAssembly draws meetings until one lands on the aim.
func drawAssembly(w *sim.World, aim assemblyAim) assembly {
	for {
		eligible := w.Between(20, 120)
		present := w.Between(1, eligible)
		a := assembly{
			Body:     aim.body,
			Eligible: int64(eligible),
			Present:  int64(present),
			Yes:      int64(w.Between(0, present)),
		}
		if a.tests().decidingSide(aim.threshold) == aim.side {
			return a
		}
	}
}

func fileConvention(w *sim.World) {
	for _, aim := range assemblyAims() {
		w.Coverage[aim.key()] += 0
	}

	more := sim.Object{}
	if w.Chance(30) {
		more["draft_posted"] = w.Today().AddDays(-w.Between(0, 30)).String()
	}
	fileConventionFor(w, sim.Pick(w, w.Communities).Code, nextAim(w, assemblyAims()), more)
}

// fileConventionFor files a convention whose first meeting is going to land on an aim. more has further fields
// of its form.
func fileConventionFor(w *sim.World, community string, aim assemblyAim, more sim.Object) *sim.Case {
	by := w.Actor(community, procedure.CommunityDirector)
	form := sim.Object{"title": "居民公约", "why": "补上养犬的约定。", "text": "一、遛狗牵绳。", "body": sim.Pick(w, conventionBodies)}
	maps.Copy(form, more)
	c, r := w.FileDriven(by, "convention", form, aim.drive)
	r.Must()
	return c
}

// conventionOf returns the form of a convention as it stands.
func conventionOf(c *sim.Case) (form convention.Form) {
	c.Decode(c.Filing.Form, &form)
	return form
}

func driveConvention(c *sim.Case) sim.Driver { return sim.Pick(c.W, assemblyAims()).drive(c) }

func (aim assemblyAim) drive(c *sim.Case) sim.Driver {
	w := c.W
	hold := func(t *sim.Turn) {
		aim.body, _ = t.Form["body"].(string)
		a := drawAssembly(w, aim)
		t.Form["held"] = w.Today().String()
		t.Form["called_on"] = w.Today().AddDays(-w.Between(0, 20)).String()
		t.Form["eligible"] = a.Eligible
		t.Form["present"] = a.Present
		t.Form["yes"] = a.Yes

		t.Doubtful = w.Upset(30)
		if t.Doubtful {
			mistakes := sim.Object{
				"held": w.Today().AddDays(sim.Pick(w, []int{-400, -31, 1})).String(),
				"yes":  a.Present + 1,
				"text": "一、罚款五百元。",
			}
			field := sim.Pick(w, []string{"held", "yes", "text"})
			t.Form[field] = mistakes[field]
		}

		t.Done = func(r *sim.Response) {
			if r.OK() {
				w.Coverage.Reach(aim.key())
				aim = sim.Pick(w, assemblyAims())
			}
		}
	}
	return sim.Driver{
		Judges:  func(stage string) bool { return stage == "filing" },
		Reviews: map[string]string{"filing": ""},
		Answer: func(t *sim.Turn) {
			switch t.Task.Stage {
			case "study":
				if w.Upset(6) {
					t.Answer = procedure.Object
				}
			case "draft":
				t.Form["body"], t.Form["text"] = aim.body, "一、遛狗牵绳。\n二、电动自行车不进楼道。"
				if t.Allows(convention.CalledOnPaper) && w.Chance(30) {
					t.Answer = convention.CalledOnPaper
				}
			case "rejection":
				t.Answer = sim.Pick(w, t.Offers).Answer
			case "filing":
				if w.Chance(25) {
					t.Answer = "correct"
				}
			case "assembly":
				hold(t)
			}
		},
		Check: func() { checkConvention(c) },
	}
}
