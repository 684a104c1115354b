package flow

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestACopyOfAnEarlierTemplateCanBePublished(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"relief", "resolution"} {
		d := StoredCopy(t, name)
		require.Empty(t, Check(d).Flaws, name)
		require.Empty(t, CheckLaw(d), name)
	}
}

func TestADefinitionIsStoredInTodaysFormatUnlessThatChangesItsMeaning(t *testing.T) {
	t.Parallel()
	inFormat := func(format int, d *Definition) *Definition {
		d.Format = format
		return d
	}

	for want, d := range map[int]*Definition{
		Format: inFormat(6, Template("simple")),
		10:     TemplateOfFormat10("claim"),
		8:      WithoutMoney(Template("relief")),
		6:      inFormat(6, Template("relief")),
		5:      Undeclared(Template("simple")),
		2:      inFormat(2, StoredCopy(t, "relief")),
	} {
		stored, err := Read(d.Text())
		require.NoError(t, err, want)
		require.Equal(t, want, stored.Format)
		require.Empty(t, Differences(d, stored), want)
	}
}

func TestACopyIsComparedWithItsOwnEdition(t *testing.T) {
	t.Parallel()
	for _, d := range []*Definition{
		Template("leave"),
		TemplateOfFormat9("membership"),
		Edition9.StreetTemplate("report"),
		StreetTemplate("report"),
	} {
		d.Name = "改过的名称"
		require.Len(t, Differences(Origin(d), d), 1)
	}
	require.Nil(t, Origin(new(Definition)))
}
