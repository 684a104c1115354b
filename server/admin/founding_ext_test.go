package admin_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/admin"
	"gongzhi/server/servertest"
)

// unfounded returns an empty world, and a request that founds a district in it.
func unfounded(t *testing.T) (*servertest.World, admin.FoundingInput) {
	t.Helper()
	w := servertest.NewEmpty(t)
	secret, err := w.PrepareFounding(t.Context())
	require.NoError(t, err)
	return w, admin.FoundingInput{
		Secret:   secret,
		District: &admin.NewDistrict{Code: "ql", Name: "青岚区"},
		User:     admin.NewUser{ID: "first", Name: "示例-首任", Password: servertest.Password},
	}
}

func foundingState(t *testing.T, c *servertest.Client) admin.FoundingState {
	t.Helper()
	return servertest.ReadOK[admin.FoundingState](t, c.Do(http.MethodGet, "/founding", nil))
}

func TestTheSecretFoundsADistrictOnce(t *testing.T) {
	t.Parallel()
	w, in := unfounded(t)
	require.Equal(t, admin.FoundingState{Open: true}, foundingState(t, w.Client()))
	in.Secret = " " + strings.ToLower(in.Secret) + " " // as it may be typed
	servertest.Expect(t, http.StatusNoContent, w.Client().Do(http.MethodPost, "/founding", in))

	setup := servertest.ReadOK[admin.Setup](t, w.As("first").Do(http.MethodGet, "/setup", nil))
	require.Equal(t, []record.Unit{
		{Code: "QL", Name: "青岚区", Level: procedure.District, Path: "/QL/", District: "QL"},
	}, setup.Districts)
	var inUse []bool
	for _, g := range setup.Groups {
		inUse = append(inUse, g.InUse)
	}
	require.Equal(t, []bool{true, false, false, false}, inUse)
	for _, step := range setup.Steps {
		require.False(t, step.Done, step.Key)
	}
	entries, err := w.AuditEntries(t.Context(), record.AuditFilter{Area: "/QL/", Kind: record.AuditUnit, Limit: 10})
	require.NoError(t, err)
	require.Len(t, entries.Items, 1)
	require.Equal(t, "first", entries.Items[0].By.User)

	require.Equal(t, admin.FoundingState{}, foundingState(t, w.Client()))
	in.User.ID = "second"
	servertest.RefusedWith(t, w.Client().Do(http.MethodPost, "/founding", in), http.StatusConflict, "founding.done")
	in.Secret = ""
	servertest.RefusedWith(t, w.Client().Do(http.MethodPost, "/founding", in), http.StatusConflict, "founding.done")
}

func TestARefusedFoundingLeavesTheSecretValid(t *testing.T) {
	t.Parallel()
	w, valid := unfounded(t)
	for _, refusal := range []struct {
		code   string
		status int
		change func(*admin.FoundingInput, *servertest.Client)
	}{
		{
			code:   "founding.secret",
			status: 403,
			change: func(in *admin.FoundingInput, _ *servertest.Client) { in.Secret = "" },
		},
		{
			code:   "founding.secret",
			status: 403,
			change: func(in *admin.FoundingInput, _ *servertest.Client) { in.Secret = in.Secret[1:] },
		},
		{
			code:   "founding.district",
			status: 422,
			change: func(in *admin.FoundingInput, _ *servertest.Client) { in.District = nil },
		},
		{
			code:   "password.weak",
			status: 422,
			change: func(in *admin.FoundingInput, _ *servertest.Client) { in.User.Password = "123456" },
		},
		{
			code:   "auth.insecure",
			status: 403,
			change: func(_ *admin.FoundingInput, c *servertest.Client) {
				c.Addr = "192.0.2.7:5000"
				require.True(t, foundingState(t, c).Insecure)
			},
		},
	} {
		in, c := valid, w.Client()
		refusal.change(&in, c)
		servertest.RefusedWith(t, c.Do(http.MethodPost, "/founding", in), refusal.status, refusal.code)
	}

	blank := valid
	blank.User.Name = "\u3000"
	servertest.Expect(t, http.StatusUnprocessableEntity, w.Client().Do(http.MethodPost, "/founding", blank))
	servertest.Expect(t, http.StatusNoContent, w.Client().Do(http.MethodPost, "/founding", valid))
}

func TestAStreetIsFoundedWithoutADistrict(t *testing.T) {
	t.Parallel()
	w, in := unfounded(t)
	in.District.Name = "东关街道"
	servertest.Expect(t, http.StatusNoContent, w.Client().Do(http.MethodPost, "/founding", in))
	street, err := w.Unit(t.Context(), "QL")
	require.NoError(t, err)
	require.True(t, street.IsStandaloneStreet())
}

func TestAFoundingKeepsTheDistrictThatACommandMade(t *testing.T) {
	t.Parallel()
	w, in := unfounded(t)
	require.NoError(t, w.AddUnit(t.Context(), record.Unit{
		Code:     "LH",
		Name:     "临河区",
		Level:    procedure.District,
		Path:     "/LH/",
		District: "LH",
	}))
	require.True(t, foundingState(t, w.Client()).HasUnits)

	servertest.Expect(t, http.StatusNoContent, w.Client().Do(http.MethodPost, "/founding", in))
	setup := servertest.ReadOK[admin.Setup](t, w.As("first").Do(http.MethodGet, "/setup", nil))
	require.Equal(t, "LH", setup.District)
	require.Len(t, setup.Groups, 4)
	for _, g := range setup.Groups {
		require.True(t, g.InUse, g.Key)
	}
}
