package election

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestAddMobileVoters_OnlyLetsAPublishedBoxGrow(t *testing.T) {
	t.Parallel()
	const block, warn = "block " + codeMobileVoter + " stations ", "warn " + codeMobileVoter + " stations "
	otherChange := []string{block + "此处仅可为已有的流动票箱"}
	published := func() []Station {
		return []Station{{Name: "东箱", Place: "东区", Mobile: 5, Voters: list("甲")}, {Name: "一站"}}
	}
	for name, tc := range map[string]struct {
		change func([]Station)
		want   []string
	}{
		"nothing":              {func([]Station) {}, []string{block + "尚未增加"}},
		"all voters":           {func(s []Station) { s[0].Mobile = 100 }, nil},
		"more than all voters": {func(s []Station) { s[0].Mobile = 101 }, []string{block + "100 人"}},
		"a lower number":       {func(s []Station) { s[0].Mobile = 4 }, []string{block + "请保留"}},
		"a name is dropped": {
			func(s []Station) { s[0].Mobile, s[0].Voters = 6, list("乙") },
			[]string{block + "请保留"},
		},
		"a name is counted":     {func(s []Station) { s[0].Mobile, s[0].Voters = 6, list("甲 乙") }, nil},
		"a name is not counted": {func(s []Station) { s[0].Voters = list("甲 乙") }, []string{block + "改为 6"}},
		"one of two is counted": {
			func(s []Station) { s[0].Mobile, s[0].Voters = 6, list("甲 乙 丙") },
			[]string{warn + "改为 7"},
		},
		"another name":            {func(s []Station) { s[0].Name = "西箱" }, otherChange},
		"another place":           {func(s []Station) { s[0].Place = "西区" }, otherChange},
		"another reason":          {func(s []Station) { s[0].Why = "路远" }, otherChange},
		"other groups":            {func(s []Station) { s[1].Groups = list("1组") }, otherChange},
		"a station becomes a box": {func(s []Station) { s[1].Mobile = 1 }, otherChange},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var h history
			h.recorded.Stations = published()
			ch := checker{form: Form{Voters: 100, Stations: published()}}
			tc.change(ch.form.Stations)
			ch.checkOnlyBoxesGrow(&h)
			assertFindings(t, ch.Findings, tc.want...)
		})
	}
}

func TestAddMobileVoters_NeedsAMobileBox(t *testing.T) {
	t.Parallel()
	c := newCase(t)
	for _, tc := range []struct {
		announced, added      int64
		isRefused, locksAdded bool
	}{{0, 0, true, true}, {1, 0, false, true}, {0, 1, false, false}} {
		c.form = c.edited(func(f *Form) {
			f.Stations = []Station{{Name: "一站", Mobile: tc.announced}}
			f.Added = []Station{{Name: "二站", Mobile: tc.added}}
		})
		refused, err := Intake(c).RefusedAnswers(t.Context(), caseNumber, AddMobileVoters.Name, c.now)
		require.NoError(t, err)
		assert.Equal(t, tc.isRefused, refused[procedure.Submit] != nil, "%+v", tc)
		assert.Equal(t, tc.locksAdded, len(c.locked(AddMobileVoters)) > 0, "%+v", tc)
	}
}
