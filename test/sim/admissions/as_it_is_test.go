package admissions

import (
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestWorkThatBeganWithoutAdmissionMakesNobodyLate(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		c := fileWithLatestSteps(w, sim.Object{"start": w.Today().AddDays(-75).String()})
		sim.RequireWords(t, briefOf(c, "formal-review"), "未经准入")
		answerStage(c, "formal-review", procedure.Supplement)
		answerStage(c, "correction", procedure.Submit)
		beginWork(c)

		require.Equal(t, w.Today().String(), w.ListedItems()[0].Start)
		for _, task := range c.Tasks {
			require.True(t, task.Day == "" || task.Day > w.Today().String(), "%s is due on %s", task.Title, task.Day)
		}
	})
}

func TestProlongedWorkIsPublishedAsAChange(t *testing.T) {
	admissionStory(t, func(_ *sim.World, c *sim.Case) {
		end := admissionFormOf(beginWork(c)).End.AddMonths(1)
		sim.CorrectAndConfirm(c, sim.Object{"end": end})

		notices := slices.Concat(sim.NoticeTexts(c, ""), sim.NoticeTexts(c, procedure.NoticeOfCorrection))
		all := strings.Join(append(notices, sim.CopyReasons(c)...), "\n")
		sim.RequireWords(t, all, "现作如下修改", "变更：", "已变更", end.Long())
		require.NotContains(t, all, "有误")
	})
}

func TestLongTermWorkNamesThePeriodOfItsAmounts(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		c := fileWithLatestSteps(w, sim.Object{"term": "long_term", "end": nil})
		const period = "整个执行期的合计"
		require.Contains(t, briefOf(admitUntil(c, "community-hearing"), "community-hearing"), period)
		require.Contains(t, string(sim.ApplicantOf(c).Get("/cases/"+c.Number).Body), "每社区经费（全期合计）")

		require.Contains(t, sim.OpenTask(admitUntil(c, "funding"), "funding").Subject, "一次拨付")
		sim.ReadPaper(t, sim.ApplicantOf(c), c, replyPaper, period)
		sim.ReadPaper(t, w.Actor("0101", procedure.CommunityDirector), c, assignmentPaper, period)
	})
}

func TestWorkThatOnlyHasAForbiddenWordIsListedAsAdmitted(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		publishSampleList(w)
		const title = forbiddenWork + "满意度问卷"
		ask := func(work string) (answer struct{ Is, Text string }) {
			w.Actor("0101", procedure.CommunityDirector).
				Get("/lists/" + sim.DistrictCode + "/question?q=" + url.QueryEscape(work)).Into(&answer)
			return answer
		}
		require.Contains(t, ask(title).Text, "写明理由")

		c := fileWithLatestSteps(w, sim.Object{"title": title, "not_negative": "社区只发放问卷"})
		require.Contains(t, briefOf(c, "formal-review"), "admission.negative_mentioned")
		beginWork(c)
		require.Equal(t, "yes", ask(title).Is)
		require.Equal(t, "no", ask(forbiddenWork).Is)
		require.Contains(t, ask(forbiddenWork).Text, "不能申请")
	})
}
