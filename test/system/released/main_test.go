package released

import (
	"testing"

	"gongzhi/internal/apiclient"
	"gongzhi/test/system/systemtest"
)

type result = apiclient.Result

func TestMain(m *testing.M) { systemtest.Main(m) }
