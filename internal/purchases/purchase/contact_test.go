package purchase

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAContactIsCorrectedOnlyInTheNoticesThatStillServe(t *testing.T) {
	t.Parallel()
	phone := func(f *Form) { f.Contact.Phone = "010-5550999" }
	invited := courseOf(t).preparing.post(NoticeNeed).post(NoticeIntent).invite().post(NoticeChange)
	require.Equal(t, []string{NoticeNeed, NoticeIntent}, listUnaffectedNotices(invited.progress(phone)))

	signed := invited.post("result-1").post(NoticeContract)
	require.Equal(t, []string{NoticeNeed, NoticeIntent, NoticeStart, NoticeChange, "result-1"},
		listUnaffectedNotices(signed.progress(phone)))
	require.Empty(t, listUnaffectedNotices(signed.progress(func(f *Form) { f.Title += "二期" })))
}
