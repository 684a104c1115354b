package definitions_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/record"
	"gongzhi/server/definitions"
	"gongzhi/server/servertest"
)

func TestWhatADefinitionNamesMustBeInItsDistrict(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Defines("xw-simple", library.Template("simple"), false)
	admin := w.As("admin")
	cashier := servertest.Read[record.CustomPost](t,
		admin.Do(http.MethodPost, "/post-types", servertest.Object{"title": "出纳", "level": "street"}))
	require.Equal(t,
		200,
		admin.Do(http.MethodPost, "/posts", servertest.Object{
			"user":   "street",
			"unit":   "XW-01",
			"custom": cashier.ID,
			"from":   "2026-09-01",
		}).Code,
	)
	require.Equal(t, 200,
		admin.Do(http.MethodPut, "/post-types/"+cashier.ID, servertest.Object{"title": "财务", "version": 1}).Code)
	servertest.RefusedWith(t, admin.Do(http.MethodPut, "/post-types/"+cashier.ID, servertest.Object{
		"title":   "财务",
		"level":   "community",
		"version": 2,
	}), 409, "custom_post.level")
	list := servertest.Read[definitions.DefinitionList](t, admin.Do(http.MethodGet, "/definitions", nil))
	require.Contains(t, list.Posts, definitions.PostLevel{Role: cashier.Role, Name: "财务", Level: procedure.Street})

	in := func(code, name, login string) flow.Who {
		who := flow.Who{
			Role:  procedure.AdmissionMember,
			At:    "district",
			Units: []flow.NamedUnit{{Code: code, Name: name}},
		}
		if login != "" {
			who.Person = &flow.NamedPerson{Login: login, Name: "示例-某"}
		}
		return who
	}
	everyone := in("XW-CZ", "区财政局", "")
	everyone.Everyone = true
	for _, c := range []struct {
		who   flow.Who
		votes int64
		says  string // the first flaw, or else the stage in words
	}{
		{in("XW-CZ", "区财政局", ""), 0, "（区财政局的联审成员，"},
		{in("XW-CZ", "区财政局", "member"), 0, "区财政局的联审成员 示例-某〔member〕"},
		{in("XW-CZ", "区财政局", "clerk"), 0, "当前未担任区财政局的联审成员"},
		{in("XW-TJ", "区统计局", ""), 0, "区统计局尚无联审成员"},
		{in("LH-MZ", "临河区民政局", ""), 0, "本区未找到单位「临河区民政局」"},
		{in("XW-CZ", "区民政局", ""), 0, "在本区对应「区财政局」"},
		{everyone, 2, "每一位联审成员会签，至少 2 票同意"},
		{everyone, 3, "当前最多 2 票"},
		{flow.Who{Role: cashier.Role, At: "streets"}, 0, "（所在街道的财务，"},
		{flow.Who{Role: "own.street.分管领导", At: "streets"}, 0, "本区未找到街道的「分管领导」"},
	} {
		d := library.Template("simple")
		s := d.Stage("review")
		s.Who = c.who
		if c.votes > 0 {
			s.Sign, s.Quorum = procedure.ByQuorum, &procedure.Quorum{Count: c.votes}
		}
		proof := servertest.Read[definitions.DefinitionProof](t,
			admin.Do(http.MethodPost, servertest.SimplePath+"/proof", servertest.Object{"definition": d}))
		require.Contains(t, append(proof.Flaws, flow.Flaw{Message: proof.Words[0].Text})[0].Message, c.says)
	}
}
