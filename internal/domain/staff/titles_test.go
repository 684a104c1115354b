package staff

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

func TestUnknownTitle(t *testing.T) {
	t.Parallel()
	k := known()
	k.Custom = []record.CustomPost{
		{ID: "c1", Owner: "XW", Title: "社工", Duties: []procedure.Role{procedure.GridWorker, procedure.Assistant}},
		{ID: "c2", Owner: "HC", Title: "主任"},
	}
	file := []byte(head + "槐荫社区,,,,林杏,lin,主任,,\n槐荫社区,,,,王二,wang,主 任,,\n")
	open, err := Read("人员.csv", file, nil, k)
	require.NoError(t, err)
	require.Len(t, open.Questions, 1)
	require.Empty(t, open.Posts)
	q := open.Questions[0]
	require.Equal(t, "is:community.director", q.Choices[0].Value)
	for answer, want := range map[string]string{
		"is:community.director": "社区主任/community.director ",
		"new:":                  "主任/member ",
		"new:grid.worker":       "主任/grid.worker ",
		"same:社工":               "社工/grid.worker 社工/assistant ",
		"new:admin":             "",
		"is:auditor":            "",
	} {
		r, err := Read("人员.csv", file, map[string]string{q.ID: answer}, k)
		require.NoError(t, err)
		got := ""
		for _, p := range r.Posts {
			got += p.RoleName + "/" + string(p.Role) + " "
		}
		require.Equal(t, want+want, got, answer)
		require.Equal(t, want != "" && strings.HasPrefix(answer, asNew), len(r.Custom) == 1, answer)
	}
	officer, err := Read("人员.csv", []byte(head+"槐荫社区,,,,林杏,lin,系统管理员,,\n"), nil, k)
	require.NoError(t, err)
	require.Empty(t, officer.Questions)
	require.Contains(t, officer.Bad[0].Why, "单独任命")
}

func TestEveryBuiltInPostIsDescribed(t *testing.T) {
	t.Parallel()
	for _, role := range procedure.GrantableRoles() {
		where, does := Describe(role)
		require.NotEmpty(t, where, role)
		require.NotEmpty(t, does, role)
	}
}

func TestTemplateWithManyCustomPosts(t *testing.T) {
	t.Parallel()
	var titles []string
	for i := range 100 {
		titles = append(titles, fmt.Sprintf("第%d网格长", i))
	}
	_, err := Template(titles...)
	require.NoError(t, err)
}
