package flow_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/procedure/flow/yamlfile"
)

func TestACopyOfAnEarlierTemplateCanBePublished(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"relief", "resolution"} {
		d := flowtest.StoredCopy(t, name)
		require.Empty(t, checker.Check(d).Flaws, name)
		require.Empty(t, checker.CheckLaw(d), name)
	}
}

func TestADefinitionIsStoredInTodaysFormatUnlessThatChangesItsMeaning(t *testing.T) {
	t.Parallel()
	inFormat := func(format int, d *flow.Definition) *flow.Definition {
		d.Format = format
		return d
	}

	for want, d := range map[int]*flow.Definition{
		flow.Format: inFormat(6, library.Template("simple")),
		10:          flowtest.TemplateOfFormat10("claim"),
		8:           flowtest.WithoutMoney(library.Template("relief")),
		6:           inFormat(6, library.Template("relief")),
		5:           flowtest.Undeclared(library.Template("simple")),
		2:           inFormat(2, flowtest.StoredCopy(t, "relief")),
	} {
		stored, err := yamlfile.Read(d.Text())
		require.NoError(t, err, want)
		require.Equal(t, want, stored.Format)
		require.Empty(t, flow.Differences(d, stored), want)
	}
}

func TestACopyIsComparedWithItsOwnEdition(t *testing.T) {
	t.Parallel()
	for _, d := range []*flow.Definition{
		library.Template("leave"),
		flowtest.TemplateOfFormat9("membership"),
		library.Edition9.StreetTemplate("report"),
		library.StreetTemplate("report"),
	} {
		d.Name = "改过的名称"
		require.Len(t, flow.Differences(library.Origin(d), d), 1)
	}
	require.Nil(t, library.Origin(new(flow.Definition)))
}
