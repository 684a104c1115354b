package flow

import (
	"crypto/sha256"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestEveryTemplateOfAnEarlierFormatCanBePublished(t *testing.T) {
	t.Parallel()
	for _, name := range listTemplates("library/released") {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			d := TemplateFor(name, 0)
			require.Less(t, d.NeededFormat(), meaningsFormat)
			require.Empty(t, Check(d).Flaws)
			require.Empty(t, CheckLaw(d))
		})
	}
}

func TestTheTemplatesOfEarlierFormatsNeverChange(t *testing.T) {
	t.Parallel()
	sum := sha256.New()
	for _, name := range listTemplates("library/released") {
		file, err := library.ReadFile("library/released/" + name + ".yaml")
		require.NoError(t, err)
		sum.Write(file)
	}
	require.Equal(t, "f97b2dd54c3188204afa409dc65558586f9e613200fdc023aef67da4de63deca", fmt.Sprintf("%x", sum.Sum(nil)))
}

func TestOnlyAClientOfTheLatestFormatGetsItsTemplates(t *testing.T) {
	t.Parallel()
	require.NotNil(t, TemplateFor("relief", 0).Stage("supply"))
	require.Equal(t, Template("relief"), TemplateFor("relief", Format))
	require.Equal(t, Template("leave"), TemplateFor("leave", 0), "it has no earlier form")
	require.Nil(t, TemplateFor("released", 0))
}
