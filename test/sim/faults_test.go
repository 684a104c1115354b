package sim

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func renameApplicant(c *Case) {
	Say(c.W.Actor(SocialWorkOffice, procedure.AdmissionOffice), c.OpenTasks()[0].ID, procedure.Refuse).Must()
	c.W.ApplyUnitChange(UnitChange{Action: "rename", Unit: StatisticsBureau, To: "区调查队"})
}

func mergeApplicant(c *Case) {
	c.W.ApplyUnitChange(UnitChange{Action: "merge", Unit: StatisticsBureau, To: DistrictCode + "-CGJ"})
}

func mergeIntoItself(c *Case) {
	c.W.ApplyUnitChange(UnitChange{Action: "merge", Unit: StatisticsBureau, To: StatisticsBureau, invalid: true})
}

func answerInCustomPosts(c *Case) {
	for range 6 {
		c.appointToCustomPost()
	}
	Say(c.W.Actors[len(c.W.Actors)-1], c.OpenTasks()[0].ID, procedure.Accept).Must()
}

func showToLeaders(c *Case) {
	for range 6 {
		c.showToLeader()
	}
}

func answerPrepared(c *Case) {
	t := &Turn{Task: c.OpenTasks()[0], By: c.W.Actor(SocialWorkOffice, procedure.AdmissionOffice)}
	body := Object{"action": procedure.ActAnswer, "answer": procedure.Accept, "opinion": "已核对。"}
	p := c.prepareAnswer(t, body)
	for c.W.Coverage[preparationReturned] == 0 && p.ref != nil {
		p = c.prepareAnswer(t, body)
	}
	t.By.Post(p.submitTo, p.signed(body)).Must()
	c.checkSigned(p, answerSigned)
}

func preparePersonalTask(c *Case) {
	to := c.W.Appoint(SocialWorkOffice, procedure.AdmissionOffice)
	Hand(c.W.Operator, c.OpenTasks()[0].ID, procedure.ActTransfer, to).Must()
	c.prepareAnswer(&Turn{Task: c.OpenTasks()[0], By: to}, Object{
		"action": procedure.ActAnswer,
		"answer": procedure.Accept,
	})
}

func urgeJointReview(c *Case) {
	w := c.W
	toJointReview(w, c)
	for range 4 {
		c.urgeStage(w.Operator)
		w.Advance(w.Now().Add(urgeInterval + time.Minute))
	}
}

// TestInvariantsNoticeFaults plays each script with a fault that one invariant must notice, and with none.
func TestInvariantsNoticeFaults(t *testing.T) {
	t.Parallel()
	const merge, prepare = `POST /units/\S+/reorganisation `, `PUT /tasks/\S+/preparation`
	touch := func(c *Case) {
		c.W.Actor(SocialWorkOffice, procedure.AdmissionOffice).
			Post("/tasks/"+c.OpenTasks()[0].ID+"/actions", Object{"action": procedure.ActRead})
	}

	for name, group := range map[string]struct {
		script func(*Case)
		faults map[string]PlantedFault
	}{
		"rename": {
			renameApplicant,
			map[string]PlantedFault{
				"unit.closed-case": {after: "PUT /units", On: "GET /cases/", From: "区统计局", To: "区调查队"},
				"unit.tree":        {On: "GET /units ", From: "区调查队", To: "区统计局"},
			},
		},
		"merge": {
			mergeApplicant,
			map[string]PlantedFault{
				"unit.task-lost": {
					after: merge,
					On:    "GET /cases/",
					From:  `"state":"open"`,
					To:    `"state":"closed"`,
				},
				"unit.task-unattended": {after: merge, On: "GET /tasks ", From: `(?s).+`, To: `{}`},
				"unit.preview-changes": {On: "/preview", RequestEdit: [2]string{"/preview", ""}},
				"unit.refusal-changes": {On: merge, Status: http.StatusConflict},
				"unit.refused":         {On: merge, RequestEdit: [2]string{"CGJ", "NONE"}},
			},
		},
		"invalid merge": {
			mergeIntoItself,
			map[string]PlantedFault{"unit.accepted": {On: merge, Status: http.StatusOK}},
		},
		"custom post": {
			answerInCustomPosts,
			map[string]PlantedFault{
				"post.no-task":      {On: "GET /tasks ", From: `(?s).+`, To: `{}`},
				"post.duty-dropped": {On: "(PUT|DELETE) /post-types", Status: http.StatusOK},
				"post.title":        {On: "/events", From: `专员\d+`, To: "准入办"},
			},
		},
		"leader": {
			showToLeaders,
			map[string]PlantedFault{
				"leader.offered": {On: "GET /cases/", From: `"allowed":false`, To: `"allowed":true`},
				"leader.writes":  {On: `"action":"urge"`, Status: http.StatusOK},
			},
		},
		"preparation": {
			answerPrepared,
			map[string]PlantedFault{
				"preparation.decides":       {On: prepare, Additionally: touch},
				"preparation.refused":       {On: prepare, Status: http.StatusForbidden},
				"preparation.clerk-submits": {On: "POST /tasks", Status: http.StatusOK},
				"preparation.returned-signed": {
					after:       "/return",
					On:          "POST /tasks",
					RequestEdit: [2]string{`,"preparation":\{.*?\}`, ""},
				},
				"preparation.unnamed": {On: "/events", From: `"preparer":"\w+",`},
			},
		},
		"personal task": {
			preparePersonalTask,
			map[string]PlantedFault{"preparation.barred": {On: prepare, Status: http.StatusOK}},
		},
		"urge": {
			urgeJointReview,
			map[string]PlantedFault{
				"urge.reach": {On: "POST /tasks", RequestEdit: [2]string{`"all":true`, `"all":false`}},
				"urge.limit": {after: `"urge"`, On: "/events", From: `T\d\d:`, To: "T01:"},
			},
		},
	} {
		group.faults["no fault"] = PlantedFault{}
		for rule, f := range group.faults {
			t.Run(name+"/"+rule, func(t *testing.T) {
				t.Parallel()
				r, finished := RunScript(t, ScriptSeed, ModelNamed("admission"), func(w *World) {
					AppointOnly(w, SocialWorkOffice, procedure.AdmissionOffice)
					for _, unit := range DepartmentsWith(procedure.AdmissionMember) {
						w.Actor(unit, procedure.AdmissionMember)
					}
					c := Apply(w, w.Actor(StatisticsBureau, procedure.DepartmentClerk))
					f.Plant(c)
					group.script(c)
				})
				if rule == "no fault" {
					RequireSound(t, r, nil)
					require.True(t, finished)
				} else {
					require.Contains(t, RulesOf(r.Violations), rule)
				}
			})
		}
	}
}
