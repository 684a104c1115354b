package party

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestParticulars_ArePrivateInTheCatalogueAndWhereTheyAreStored(t *testing.T) {
	t.Parallel()
	p := Procedure()
	listed, err := p.Private()
	require.NoError(t, err)
	require.Contains(t, listed, particularsField, "the store encrypts what the catalogue calls private")

	today, err := p.InVersion(versions.Latest()).Private()
	require.NoError(t, err)
	require.Contains(t, today, particularsField)

	first, err := p.InVersion(1).Private()
	require.NoError(t, err)
	require.Empty(t, first)
}
