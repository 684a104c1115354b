package library

import (
	"crypto/sha256"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestReleasedTemplatesNeverChange(t *testing.T) {
	t.Parallel()
	for folder, want := range map[string]string{
		"released/9":        "b11ea97af92c12d82a236e7ae5b0d8fb9d9774162892e708b6a443d0019e3c01",
		"released/9/street": "b14a63023d89defd6dd738a81504f050db39dc8548c2b72de8d3ad332978a7fc",
		"released/10":       "3d832e6e7f91a7bbe48dc63a18b69514b014001581a09b671c265a140d246d59",
	} {
		sum := sha256.New()
		for _, name := range listTemplates(folder) {
			file, err := files.ReadFile(folder + "/" + name + ".yaml")
			require.NoError(t, err)
			sum.Write(file)
		}
		require.Equal(t, want, fmt.Sprintf("%x", sum.Sum(nil)), folder)
	}
}
