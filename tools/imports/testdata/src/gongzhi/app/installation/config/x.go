package config

import _ "gongzhi/procedure/catalog" // want `forbidden in the layer "installation"`
