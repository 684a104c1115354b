package flow_test

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/yamlfile"
)

func TestAFileOfFormat9DeclaresItsPayments(t *testing.T) {
	t.Parallel()
	d := flowtest.NewRepair()
	read, err := yamlfile.Read(d.Text())
	require.NoError(t, err)
	require.Equal(t, flow.Format, read.Format)

	d.Stage("pay").Payment = nil
	require.Len(t, flow.Differences(d, read), 1)
	_, err = yamlfile.Read(bytes.Replace(d.Text(), []byte(`"format":8`), []byte(`"format":9`), 1))
	require.ErrorContains(t, err, "payment")
}
