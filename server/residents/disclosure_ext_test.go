package residents_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure/flow/library"
	"gongzhi/server/residents"
	"gongzhi/server/servertest"
)

func TestTheNoticeSaysWhatCanBeInferred(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Defines("xw-subsistence", library.Template("subsistence"), true)
	forms := servertest.Read[[]residents.PublicForm](t, w.Client().Do(http.MethodGet, "/public/forms", nil))
	notice := forms[len(forms)-1].Notice.Text
	require.Contains(t, notice, "「每月低保金」将予以公开。")
	require.Regexp(t, "「每月低保金」[^。]*不保密，他人可能据此推算出[^。]*「核定的家庭月收入」", notice)
}
