package definitions

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/objections"
	"gongzhi/internal/procedure"
	"gongzhi/server/residents"
	"gongzhi/test/sim"
)

const allowanceOnDisplay = stepsHead + "public: true\n" + stepsReview + `  - name: shown
    show: {title: "{matter}公示", text: 拟予批准。, for: {n: 7, unit: day}, basis: {text: 本区设定, tag: D}, objections: investigate}
  - name: investigate
    ask:
      title: 核查异议
      does: 核查异议
      who: {role: street.head, at: streets}
      within: [{n: 10, unit: workday}]
      basis: {text: 本区设定, tag: D}
      answers: [{answer: agree, label: 继续办理}, {answer: again, label: 重新公示, then: shown}]
  - end: {state: completed, text: 已批准}
`

func TestObjectionsToADisplayAreAnsweredBeforeTheCaseGoesOn(t *testing.T) {
	sim.Story(t, func(world *sim.World) {
		v, community := sim.PublishFile(t, world, allowanceOnDisplay), world.Communities[0].Code
		street := world.StreetOf(community)
		clerk := sim.AppointOnly(world, community, procedure.CommunityDirector)
		office := sim.AppointOnly(world, street, procedure.StreetOffice)
		head := sim.AppointOnly(world, street, procedure.StreetHead)
		c := FileOnline(world, v.Kind, sim.Object{"matter": "王某低保", "community": community})
		neighbour := world.Stranger("neighbour")
		sim.Say(office, c.OpenTasks()[0].ID, "done").Must()
		first, path := c.Notices[0].ID, "/cases/"+c.Number+"/objections"
		object := func(notice, text string) *sim.Response {
			return neighbour.Post("/public/notices/"+notice+"/objections", sim.Object{
				"text":  text,
				"who":   "李邻居",
				"phone": "13900000731",
			})
		}
		follow := func(code string) residents.Followed { return FollowCode(neighbour, code) }
		list := func(by *sim.Actor) (all objections.CaseObjections) {
			by.Get(path).Into(&all)
			return all
		}
		reply := func(by *sim.Actor, nos ...int) *sim.Response {
			return by.Post(path+"/replies", sim.Object{"nos": nos, "upheld": true, "answer": "车辆属实"})
		}
		pass := func() { world.Advance(world.Now().AddDate(0, 0, 18)) }

		var page residents.DisplayedNotice
		neighbour.Get("/public/notices/" + first).Into(&page)
		require.Equal(t, []string{"王某低保公示", "拟予批准。", ""}, []string{page.Title, page.Text, page.Closed})
		require.Equal(t, http.StatusNotFound, neighbour.Get("/public/notices/"+c.Number+".n999").Status)
		require.Equal(t, first, follow(world.Library().Codes[c.Number]).Display, "the applicant may object too")
		require.Contains(t, string(clerk.Get("/notices/"+first+"/html").Must().Body), "请扫码提出")

		var online, again, counter residents.PublicReceipt
		require.True(t, object(first, " ").Says("objection.text"))
		r := object(first, "他家有车")
		r.Into(&online)
		r.Repeat().Into(&again)
		require.Equal(t, online, again)
		r = clerk.Post(path, sim.Object{"notice": first, "text": "儿子开店", "who": "赵邻居"})
		r.Into(&counter)
		r.Repeat().Must()
		world.Observe()
		raised := sim.EventsOf[procedure.Objected](c, procedure.ObjectionRaised)
		require.Len(t, raised, 2)
		require.Equal(t, procedure.Resident, raised[0].Actor.Role)
		require.Equal(t, clerk.User, raised[1].Actor.User)
		require.NotEqual(t, counter.Code, residents.CodeOf(raised[1].Command),
			"who reads the record cannot make the code")
		require.True(t, neighbour.Post("/public/cases/answer", sim.Object{
			"code":   online.Code,
			"task":   c.Number,
			"answer": "reopen",
		}).Says("resident.objector"))
		require.Contains(t, follow(online.Code).Sentence, "公示期满后")
		require.True(t, reply(head, 1).Says("objection.not_investigator"))

		pass()
		require.True(t, c.At("investigate"))
		require.True(t, object(first, "晚了").Says("objection.closed"))
		late := neighbour.Get("/public/notices/" + first).Must()
		require.NotContains(t, string(late.Body), "王某")
		require.Contains(t, string(late.Body), "公示已结束")
		seen := list(head).Items[0]
		require.Equal(t, []string{"他家有车", "李邻居", "13900000731"}, []string{seen.Text, seen.Who, seen.Phone})
		require.Equal(t, "赵邻居", list(clerk).Items[1].Who, "he entered it")
		task := c.OpenTasks()[0].ID
		require.True(t, sim.Say(head, task, "again").Says("objection.unanswered"))
		require.True(t, reply(office, 1).Says("objection.not_investigator"))
		reply(head, 1).Must().Repeat().Must()
		require.True(t, reply(head, 1).Says("objection.answered"))
		require.True(t, sim.Say(head, task, "again").Says("objection.unanswered"))
		require.Equal(t, "车辆属实", follow(online.Code).Steps[1].Note)
		require.Len(t, follow(counter.Code).Steps, 1)
		for _, r := range []*sim.Response{
			office.Get(path),
			clerk.Get(path),
			head.Get("/cases/" + c.Number + "/events"),
			clerk.Get("/cases/" + c.Number),
			neighbour.Post("/public/cases/follow", sim.Object{"code": world.Library().Codes[c.Number]}),
		} {
			require.NotRegexp(t, "李邻居|13900000731|他家有车|车辆属实", string(r.Must().Body), r.Request)
		}
		reply(head, 2).Must()
		sim.Say(head, task, "again").Must()

		require.True(t, object(first, "旧的公示").Says("objection.closed"))
		second := list(clerk).Notice
		require.NotEqual(t, first, second)
		object(second, "还是不对").Must()
		pass()
		reply(head, 3).Must()
		world.Observe()
		sim.Say(head, c.OpenTasks()[0].ID, "again").Must()
		pass()
		require.Equal(t, procedure.Completed, c.Case.State, "nobody objected to the third display")
	})
}

func TestAnUpheldObjectionIsNotPassedOnAsUnfounded(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		file := strings.Replace(
			allowanceOnDisplay,
			"{answer: agree, label: 继续办理}",
			"{answer: unfounded, label: 异议不成立}",
			1,
		)
		community := w.Communities[0].Code
		head := sim.AppointOnly(w, w.StreetOf(community), procedure.StreetHead)
		c := FileOnline(w, sim.PublishFile(t, w, file).Kind, sim.Object{"matter": "低保", "community": community})
		sim.SendAnswer(c, "review", "done", sim.Reply{}).Must()
		objectAndReply := func(no int, upheld bool) string {
			notice := c.Notices[len(c.Notices)-1].ID
			w.Stranger("neighbour").Post("/public/notices/"+notice+"/objections", sim.Object{"text": "他家有车"}).Must()
			w.Advance(w.Now().AddDate(0, 0, 18))
			reply := sim.Object{"nos": []int{no}, "upheld": upheld, "answer": "已核查"}
			head.Post("/cases/"+c.Number+"/objections/replies", reply).Must()
			w.Observe()
			return c.OpenTasks()[0].ID
		}

		task := objectAndReply(1, true)
		require.True(t, sim.Say(head, task, "unfounded").Says("objection.upheld"))
		sim.Say(head, task, "again").Must()

		sim.Say(head, objectAndReply(2, false), "unfounded").Must()
		require.Equal(t, procedure.Completed, c.Case.State, "the upheld objection was one to the first display")
	})
}

func TestObjectionsFromOneAddressArePaced(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		v, community := sim.PublishFile(t, w, allowanceOnDisplay), w.Communities[0].Code
		office := sim.AppointOnly(w, w.StreetOf(community), procedure.StreetOffice)
		c := FileOnline(w, v.Kind, sim.Object{"matter": "低保", "community": community})
		flood := w.Stranger("flood")
		sim.Say(office, c.OpenTasks()[0].ID, "done").Must()
		path, body := "/public/notices/"+c.Notices[0].ID+"/objections", sim.Object{"text": "不同意"}
		for range 20 {
			flood.Post(path, body).Must()
		}
		require.True(t, flood.Post(path, body).Says("resident.paced"))
		w.Stranger("neighbour").Post(path, body).Must()
	})
}
