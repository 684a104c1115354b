package consent

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
)

func (community) Concerning(context.Context, string, ...procedure.Kind) ([]procedure.Filed, error) {
	return nil, nil
}

func (community) OfficePhone(context.Context, string) (string, error) { return "", nil }

func TestTheOrganisersNoticesEndWithItsOffice(t *testing.T) {
	t.Parallel()
	form := []byte(`{"office_address":"社区服务站","office_phone":"010-5550100"}`)
	written := func(what string) string {
		added, err := Intake(nil).WriteNotice(procedure.Posted{What: what}, form, nil)
		require.NoError(t, err)
		return added.Body.String()
	}

	for _, what := range []string{NoticeRoll, NoticeVote, NoticeExtended, NoticeProvisional, NoticeResult} {
		require.Equal(t, "联系地点：社区服务站\n联系电话：010-5550100", written(what), what)
	}
	require.NotContains(t, written(polls.RulingNotice), "社区服务站", "the street signs it")
}

func TestACorrectedOfficeSparesTheNoticesWhoseBusinessIsOver(t *testing.T) {
	t.Parallel()
	p := procedure.Progress{Form: []byte(`{"office_phone":"1"}`), Corrected: []byte(`{"office_phone":"2"}`)}
	p.Today = calendar.DateOf(time.Date(2026, time.March, 10, 0, 0, 0, 0, calendar.Zone))
	post := func(what, until string) {
		notice := procedure.Posted{Notice: what, What: what, Until: until}
		p.Notices = append(p.Notices, procedure.PostedNotice{Posted: notice})
	}

	post(NoticeRoll, "2026-03-10")
	post(NoticeVote, "2026-03-09")
	require.Empty(t, listUnaffectedNotices(p))

	p.Today = p.Today.AddDays(30)
	post(NoticeResult, "2026-03-30")
	require.Equal(t, []string{NoticeRoll, NoticeVote}, listUnaffectedNotices(p))

	p.Corrected = []byte(`{"office_phone":"2","title":"屋面改造"}`)
	require.Empty(t, listUnaffectedNotices(p))
}
