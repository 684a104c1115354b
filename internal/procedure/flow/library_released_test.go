package flow

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

// templateOfFormat10 returns a fresh copy of a template as format 10 has it.
func templateOfFormat10(name string) *Definition {
	return cmp.Or(decodeTemplate(edition10.templates()[name]), Template(name))
}

// templateOfFormat9 returns a fresh copy of a template as format 9 has it.
func templateOfFormat9(name string) *Definition {
	return cmp.Or(decodeTemplate(edition9.templates()[name]), templateOfFormat10(name))
}

// storedCopy returns a district's copy of a template that is older than format 9. The relief has format 2, and the
// resolution has the former wording.
func storedCopy(t *testing.T, name string) *Definition {
	t.Helper()
	file, err := os.ReadFile("testdata/former/" + name + ".yaml")
	require.NoError(t, err)
	d, err := Read(file)
	require.NoError(t, err)

	d.Template = name
	return d
}

func TestACopyOfAnEarlierTemplateCanBePublished(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"relief", "resolution"} {
		d := storedCopy(t, name)
		require.Empty(t, Check(d).Flaws, name)
		require.Empty(t, CheckLaw(d), name)
	}
}

func TestReleasedTemplatesNeverChange(t *testing.T) {
	t.Parallel()
	for folder, want := range map[string]string{
		"library/released/9":        "b11ea97af92c12d82a236e7ae5b0d8fb9d9774162892e708b6a443d0019e3c01",
		"library/released/9/street": "b14a63023d89defd6dd738a81504f050db39dc8548c2b72de8d3ad332978a7fc",
		"library/released/10":       "3d832e6e7f91a7bbe48dc63a18b69514b014001581a09b671c265a140d246d59",
	} {
		sum := sha256.New()
		for _, name := range listTemplates(folder) {
			file, err := library.ReadFile(folder + "/" + name + ".yaml")
			require.NoError(t, err)
			sum.Write(file)
		}
		require.Equal(t, want, fmt.Sprintf("%x", sum.Sum(nil)), folder)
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
		10:     templateOfFormat10("claim"),
		8:      withoutMoney(Template("relief")),
		6:      inFormat(6, Template("relief")),
		5:      undeclared(Template("simple")),
		2:      inFormat(2, storedCopy(t, "relief")),
	} {
		stored, err := Read(d.Text())
		require.NoError(t, err, want)
		require.Equal(t, want, stored.Format)
		require.Empty(t, Differences(d, stored), want)
	}
}

func TestALetterOfTodaysFormatDeclaresItsMeaning(t *testing.T) {
	t.Parallel()
	d := templateOfFormat10("assembly")
	declared, err := Read(d.WithLettersDeclared().Text())
	require.NoError(t, err)
	require.Equal(t, Format, declared.Format)
	require.Empty(t, Differences(d, declared))

	oneBox, err := Read(templateOfFormat10("claim").WithLettersDeclared().Text())
	require.NoError(t, err)
	require.Equal(t, 10, oneBox.Format, "its list of payments still divides the bank from the account")
	require.Contains(t, findingsOf(oneBox), "pays.bank pay")

	d.Format = Format
	_, err = Read(mustMarshal(d))
	require.ErrorContains(t, err, "缺少 means")
}

func TestACopyIsComparedWithItsOwnEdition(t *testing.T) {
	t.Parallel()
	for _, d := range []*Definition{
		Template("leave"),
		templateOfFormat9("membership"),
		decodeTemplate(edition9.street()["report"]),
		StreetTemplate("report"),
	} {
		d.Name = "改过的名称"
		require.Len(t, Differences(d.Origin(), d), 1)
	}
	require.Nil(t, new(Definition).Origin())
}
