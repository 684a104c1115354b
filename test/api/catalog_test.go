package api

import (
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/votetest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/purchases/small"
	"gongzhi/internal/record"
	"gongzhi/internal/staff/vacancy"
	"gongzhi/server/admin"
	"gongzhi/server/caseapi"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

// withCatalog gives a world every built-in procedure.
func withCatalog(c *servertest.Config) {
	c.Procedures = catalog.All()
	c.Intakes = catalog.Intakes(nil)
	c.Groups = catalog.Groups()
}

// TestWhoDecidesInTheApplicantsUnit: the head of the applicant's own street approves, and the applicant's
// office is not named.
func TestWhoDecidesInTheApplicantsUnit(t *testing.T) {
	t.Parallel()
	w := servertest.New(t, servertest.WithProcedure(small.Procedure(), small.Intake(nil)))
	var deciders []string
	for _, card := range servertest.Read[[]caseapi.ProcedureCard](
		t, w.As("director").Do(http.MethodGet, "/procedures", nil),
	) {
		if card.Kind == small.Kind {
			deciders = card.WhoDecides
		}
	}
	require.Equal(t, []string{"街道负责人"}, deciders)
}

// TestFirstDay imports a district of 130 communities from a table with titles that are not built in.
func TestFirstDay(t *testing.T) {
	t.Parallel()
	w := votetest.New(t, withCatalog)
	require.NoError(t, w.AddUnit(t.Context(), record.Unit{
		Code:     "LH",
		Name:     "临河区",
		Level:    procedure.District,
		Parent:   "YT",
		Path:     "/YT/LH/",
		District: "LH",
	}))
	w.Hires("first", "示例-首任", "LH", procedure.Admin)
	administrator := w.As("first")
	setup := func() (v admin.Setup, states map[string]string) {
		v = servertest.Read[admin.Setup](t, administrator.Do(http.MethodGet, "/setup", nil))
		states = map[string]string{}
		for _, item := range v.Items {
			states[item.Key] = item.State
		}
		return v, states
	}
	empty, states := setup()
	require.Subset(t, states, map[string]string{
		"units":    "missing",
		"accounts": "missing",
		"officers": "missing",
		"calendar": "done",
		"rules":    "advised",
		"channels": "advised",
		"address":  "done",
	})
	require.Contains(t, missing(empty.Posts), "本区尚未任命准入办")
	servertest.RefusedWith(t, administrator.Do(http.MethodGet, "/setup?district=XW", nil), 404, "unit.not_found")

	file := filetest.Read(t, "../../server/admin/testdata/staff-as-first-written.xlsx")
	fields := map[string]string{}
	check := func() admin.StaffReport {
		r := servertest.Read[admin.StaffReport](t, administrator.Roll("/staff/check", "人员.xlsx", file, fields))
		fields["fingerprint"] = r.Fingerprint
		return r
	}
	seen := check()
	require.Empty(t, seen.Bad)
	require.Empty(t, seen.Questions)
	require.Empty(t, seen.Notes, "the sheet of instructions is no fault")
	var assumed []string
	for _, q := range seen.Assumed {
		assumed = append(assumed, q.Answer)
	}
	require.Equal(t, []string{"same", "same", "new:unit.reader", "new:assistant"}, assumed)
	require.Equal(t, []int{160, 614, 2, 1}, []int{len(seen.Units), seen.Added, len(seen.Custom), len(seen.Misplaced)})
	require.Contains(t, seen.Misplaced[0].Why, "仅发给街道一级的法律顾问")
	done := administrator.Roll("/staff", "人员.xlsx", file, fields)
	require.Equal(t, 200, done.Code, done.Body.String())

	filled, states := setup()
	require.Subset(t, states, map[string]string{"units": "done", "accounts": "done"})
	require.Len(t, missing(filled.Posts), 1)
	require.Contains(t, missing(filled.Posts)[0], "等 5 个街道尚未任命法律顾问")
	require.Equal(t, missing(filled.Posts), missing(seen.Vacancies[0].Needs), "the import has said the same")
	require.Len(t, filled.Misplaced, 1)
	blocked := slices.DeleteFunc(filled.Procedures, func(p admin.ProcedureNeeds) bool {
		return missing(p.Needs) == nil
	})
	require.Len(t, blocked, 1)
	require.EqualValues(t, "purchase", blocked[0].Kind)

	again := check()
	require.Equal(t, []int{2, 0, 614}, []int{len(again.Assumed), again.Added, again.Same},
		"the titles are known now; only the namesakes are assumed")
}

func missing(needs []vacancy.PostNeed) (texts []string) {
	for _, n := range needs {
		if n.Missing() {
			texts = append(texts, n.Text)
		}
	}
	return texts
}
