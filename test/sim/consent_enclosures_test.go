package sim

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	pollapi "gongzhi/features/polls/api"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/procedure"
)

func TestVotersOpenThePlanOnlyIfItIsMarkedAsPublic(t *testing.T) {
	for _, isPublic := range []bool{true, false} {
		voteStory(t, func(p *consentPoll) {
			reachScheme(p)
			frozen := p.W.Today()
			organiser := p.organiser()
			plan := organiser.Attach()
			body := Object{"action": procedure.ActAnswer, "answer": procedure.Submit, "files": []string{plan}, "public": isPublic}
			act(organiser, openTask(p.Case, "scheme").ID, body).Must()

			var page pollapi.PublicPoll
			p.W.Stranger("neighbour").Get("/public/polls/" + p.Number).Into(&page)
			require.Equal(t, frozen, page.FrozenOn)
			notice := p.Notices[len(p.Notices)-1].Text
			requireWords(t, notice, frozen.Long()+"清册冻结时在册的业主表决")
			require.Equal(t, isPublic, strings.Contains(notice, "方案全文（1 个文件）"))
			path := "/public/polls/" + p.Number + "/files/" + plan
			if !isPublic {
				require.Empty(t, page.Enclosures)
				require.Equal(t, http.StatusNotFound, p.W.Stranger("neighbour").Get(path).Status)
				return
			}
			require.Equal(t, urlpath.API+path, page.Enclosures[0].Files[0].Link)
			require.Equal(t, http.StatusOK, p.W.Stranger("neighbour").Get(path).Status)
		})
	}
}
