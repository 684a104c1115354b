package servertest

import _ "gongzhi/procedure/consent" // want `only the catalogue`
