package notify_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

func TestACopySaysWhyItIsSent(t *testing.T) {
	t.Parallel()
	person := procedure.Actor{User: "sun", Name: "孙一"}
	for _, c := range []struct {
		by              procedure.Actor
		why, note, want string
	}{
		{procedure.SystemEngine, "请按选举日做好准备", "", "请查阅。请按选举日做好准备。"},
		{procedure.SystemEngine, "请知悉", "", "请查阅。"},
		{person, "抄送", "机密意见", "请查阅。附有留言，见办件的经过。"},
		{person, "抄送", "", "请查阅。"},
	} {
		e := procedure.NewEvent(procedure.CaseCopied, time.Now(), c.by, "", procedure.Copied{Why: c.why})
		e.Note = c.note
		m, err := notify.MessageOf(e, record.Case{Title: "换届"}, nil)
		require.NoError(t, err)
		words, err := notify.Default(m.Kind).Parse()
		require.NoError(t, err)
		l, err := words.Render(notify.FieldsOf(m, notify.Person{Name: "李四"}))
		require.NoError(t, err)
		require.Regexp(t, c.want+"$", l.Text)
	}
}
