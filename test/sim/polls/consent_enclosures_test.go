package polls

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/notify"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/server/polls"
	"gongzhi/test/sim"
)

func TestVotersOpenThePlanThatAClerkHasDrafted(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		reachScheme(p)
		frozen := p.W.Today()
		organiser, neighbour := p.organiser(), p.W.Stranger("neighbour")
		clerk := p.W.Appoint(organiser.Unit, procedure.GridWorker)
		organiser.Post(p.clerksPath(), sim.Object{"users": []string{clerk.User}}).Must()

		preparation := "/tasks/" + sim.OpenTask(p.Case, "scheme").ID + "/preparation"
		require.True(t, clerk.Get(preparation).Must().Mentions(`"public_files":true`))
		plan := clerk.Attach()
		body := sim.Object{"action": procedure.ActAnswer, "answer": procedure.Submit, "files": []string{plan}}
		var draft cases.PreparationRef
		clerk.Do(http.MethodPut, preparation, body).Must().Into(&draft)
		body["preparation"] = draft
		sim.Act(organiser, sim.OpenTask(p.Case, "scheme").ID, body).Must()

		var page polls.PublicPoll
		neighbour.Get("/public/polls/" + p.Number).Into(&page)
		require.Equal(t, frozen, page.FrozenOn)
		notice := p.Notices[len(p.Notices)-1].Text
		sim.RequireWords(t, notice, frozen.Long()+"清册确定时在册的业主表决", "方案全文（1 个文件）")

		path := "/public/polls/" + p.Number + "/files/" + plan
		require.Equal(t, urlpath.API+path, page.Enclosures[0].Files[0].Link)
		require.Equal(t, http.StatusOK, neighbour.Get(path).Status)
	})
}

func TestAPlanIsWithdrawnAtOnceAndItsReplacementIsOwed(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		reachScheme(p)
		organiser, neighbour := p.organiser(), p.W.Stranger("neighbour")
		street := p.W.Actor(p.W.StreetOf(organiser.Unit), procedure.StreetOffice)
		wrong := organiser.Attach()
		publishScheme(p, wrong)
		path := "/cases/" + p.Number + "/public-files/"
		download := func(file string) *sim.Response {
			return neighbour.Get("/public/polls/" + p.Number + "/files/" + file)
		}
		withdraw := func(by *sim.Actor, file string) *sim.Response {
			return by.Post(path+"withdrawal", sim.Object{"file": file, "reason": "含有住户电话"})
		}
		replace := func(by *sim.Actor, files ...string) *sim.Response {
			return by.Post(path+"replacement", sim.Object{"file": wrong, "files": append([]string{}, files...)})
		}
		isOwed := func() bool {
			return slices.ContainsFunc(sim.DutiesOf(organiser), func(d awaited.DutyView) bool {
				return d.ID == "file/"+wrong
			})
		}
		require.Equal(t, "no-store", download(wrong).Must().Header.Get("Cache-Control"))

		require.Equal(t, http.StatusForbidden, withdraw(street, wrong).Status)
		require.True(t, replace(organiser, organiser.Attach()).Says("file.not_owed"))
		withdraw(organiser, wrong).Must()
		require.True(t, withdraw(organiser, wrong).Says("file.withdrawn"))
		require.Equal(t, http.StatusNotFound, download(wrong).Status)
		organiser.Get("/attachments/" + wrong).Must()
		page := string(neighbour.Get("//gs/" + p.Number).Body)
		require.Contains(t, page, "一份文件已于")
		require.NotContains(t, page, "含有住户电话")
		require.True(t, isOwed())
		sim.RequireWords(t, strings.Join(sim.MessagesOf(street, notify.Corrected), ""), "撤下了一份应当公开的文件")

		require.True(t, organiser.Post(path+"withdrawal", sim.Object{"file": wrong, "reason": " "}).Says("file.reason"))
		require.Equal(t, http.StatusNotFound, withdraw(organiser, organiser.Attach()).Status)

		require.True(t, replace(organiser).Says("attachment.required"))
		require.True(t, replace(organiser, wrong).Says("attachment.used"))
		require.True(t, replace(street, street.Attach()).Says("file.not_yours"))
		right := organiser.Attach()
		replace(organiser, right).Must()
		download(right).Must()
		require.False(t, isOwed())

		withdraw(organiser, right).Must()
		require.Equal(t, http.StatusNotFound, download(right).Status)
		require.Len(t, readPublicPoll(p).Enclosures[0].Withdrawals, 2)
		sim.RequireWords(t, sim.ExportedText(t, p.Case, p.W.Auditor, sim.Object{}), "撤下：含有住户电话", "补发并公开")
	})
}

func TestAPlanIsWithdrawnAndReplacedAfterTheResult(t *testing.T) {
	t.Parallel()
	sim.PlayScript(t, sim.ScriptSeed, consentModel(), func(w *sim.World) {
		aim := voteAim{rule: "seed75.of_all", threshold: consentHeads, side: justMet}
		p := fileVote(w, aim, sim.Object{"counting": "household", "affects_all": false, "vote_only": true})
		withoutDetours(p.Case, "roll")
		sim.StepTo(p.Case, "scheme")
		organiser, path := p.organiser(), "/cases/"+p.Number+"/public-files/"
		wrong := organiser.Attach()
		publishScheme(p, wrong)
		sim.StepUntil(p.Case, func() bool { return !p.Open() })
		require.NotNil(t, p.poll().Result)

		download := func(file string) int {
			return w.Stranger("neighbour").Get("/public/polls/" + p.Number + "/files/" + file).Status
		}
		isOwed := func(d awaited.DutyView) bool { return d.ID == "file/"+wrong }
		require.Equal(t, http.StatusOK, download(wrong))

		organiser.Post(path+"withdrawal", sim.Object{"file": wrong, "reason": "含有住户电话"}).Must()
		require.Equal(t, http.StatusNotFound, download(wrong))
		require.Contains(t, string(w.Stranger("neighbour").Get("//gs/"+p.Number).Body), "一份文件已于")
		require.True(t, slices.ContainsFunc(sim.DutiesOf(organiser), isOwed))

		right := organiser.Attach()
		organiser.Post(path+"replacement", sim.Object{"file": wrong, "files": []string{right}}).Must()
		require.Equal(t, http.StatusOK, download(right))
		require.False(t, slices.ContainsFunc(sim.DutiesOf(organiser), isOwed))
	})
}

func TestAFileThatIsCorrectedAsWrongIsNoLongerPublic(t *testing.T) {
	t.Parallel()
	sim.PlayScript(t, sim.ScriptSeed, consentModel(), func(w *sim.World) {
		aim := voteAim{rule: "seed75.of_all", threshold: consentHeads, side: justMet}
		p := fileVote(w, aim, sim.Object{
			"counting":    "household",
			"affects_all": false,
			"vote_only":   false,
			"extension":   0,
		})
		withoutDetours(p.Case, "roll")
		sim.StepTo(p.Case, "works")
		organiser, task := p.organiser(), sim.OpenTask(p.Case, "works").ID
		file := organiser.Attach()
		sim.Act(organiser, task, sim.Object{
			"action":  procedure.ActAnswer,
			"answer":  consent.Disclose,
			"opinion": "已支付40万元",
			"files":   []string{file},
		}).Must()
		download := func() int {
			return w.Stranger("neighbour").Get("/public/polls/" + p.Number + "/files/" + file).Status
		}
		require.Equal(t, http.StatusOK, download())
		require.Contains(t, string(w.Stranger("neighbour").Get("//gs/"+p.Number).Body), "已支付40万元")

		var correctable corrections.CorrectionsView
		organiser.Get("/cases/" + p.Number + "/corrections").Must().Into(&correctable)
		for _, o := range correctable.Opinions {
			require.Equal(t, o.Task == task, o.Public, o.Title)
		}

		right := sim.Object{"task": task, "text": "已支付40万元", "wrong_files": []string{file}}
		organiser.Post("/cases/"+p.Number+"/corrections", sim.Object{
			"opinions": []sim.Object{right},
			"reason":   "传错了。",
		}).Must()
		w.Observe()
		sim.ConfirmCorrection(p.Case)
		require.Equal(t, http.StatusNotFound, download())
	})
}
