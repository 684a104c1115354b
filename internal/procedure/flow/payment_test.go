package flow

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAFileOfFormat9DeclaresItsPayments(t *testing.T) {
	t.Parallel()
	d := NewRepair()
	read, err := Read(d.Text())
	require.NoError(t, err)
	require.Equal(t, Format, read.Format)

	d.Stage("pay").Payment = nil
	require.Len(t, Differences(d, read), 1)
	_, err = Read(bytes.Replace(d.Text(), []byte(`"format":8`), []byte(`"format":9`), 1))
	require.ErrorContains(t, err, "payment")
}
