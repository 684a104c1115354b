package app

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheFoundingAddressCanBeOpened(t *testing.T) {
	t.Parallel()
	require.Empty(t, describeFounding("", "127.0.0.1:8080", "", ""))
	require.Contains(t, describeFounding("KEY", "[::]:8080", "", ""), "  http://127.0.0.1:8080/start#KEY\n")
	behindGateway := describeFounding("KEY", "10.0.0.5:81", "/gongzhi", "https://zw.example.cn/gongzhi/")
	require.Contains(t, behindGateway, "  http://10.0.0.5:81/gongzhi/start#KEY\n")
	require.Contains(t, behindGateway, "  https://zw.example.cn/gongzhi/start#KEY\n")
}
